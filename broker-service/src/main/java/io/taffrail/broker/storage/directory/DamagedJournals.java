package io.taffrail.broker.storage.directory;

import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Keeps journals that could not be replayed. The name of such a journal records that the logs may
 * lack records, until the broker checkpoint does.
 */
public final class DamagedJournals {
    private static final String UNREPORTED = "-damaged";
    private static final Pattern NAME = Pattern.compile("journal\\.[0-9a-f-]{36}" + UNREPORTED);

    private final Disk disk;
    private final Path path;
    private final StrayLogs strays;
    private final List<String> unreported = new ArrayList<>();

    DamagedJournals(Disk disk, Path path, StrayLogs strays) throws IOException {
        this.disk = disk;
        this.path = path;
        this.strays = strays;
        disk.list(path).stream().filter(DamagedJournals::isUnreported).forEach(unreported::add);
    }

    static boolean isUnreported(String name) {
        return NAME.matcher(name).matches();
    }

    void keepCurrent(UUID id) throws IOException {
        String name = Journal.DIRECTORY + "." + id + UNREPORTED;
        disk.rename(path.resolve(Journal.DIRECTORY), path.resolve(name));
        disk.syncDirectory(path);
        unreported.add(name);
    }

    /** Whether every log of the directory is in doubt. */
    public boolean hasUnreported() {
        return !unreported.isEmpty();
    }

    /** Call when the doubts are durable. The journals stay until an operator deletes them. */
    public void markReported() throws IOException {
        for (String name : unreported) {
            String kept = name.replace(UNREPORTED, "-stray");
            disk.rename(path.resolve(name), path.resolve(kept));
            strays.found(kept);
        }
        unreported.clear();
    }
}

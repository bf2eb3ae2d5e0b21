package io.taffrail.controller.quorum;

import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The file {@code joining}, which marks the log next to it as incomplete. A controller that finds
 * it at startup deletes the log and joins again, because the log may end anywhere, and voting with
 * it could lose acknowledged entries.
 *
 * <p>The file contains one word: {@code member} if this controller was a voter before and may
 * rejoin by itself, or {@code guest} if an operator must add it. It is synced before the first byte
 * of the log is written, and deleted once the log is complete.
 *
 * <p>With {@code newcomer}, the controller has an id that never voted. It adds itself, and keeps
 * its log at a restart: no prefix of that log makes it a voter too early, and a quorum of two could
 * not admit it again.
 */
public final class JoinMarker {

    private static final String MEMBER = "member";
    private static final String GUEST = "guest";
    private static final String NEWCOMER = "newcomer";

    /** Where a damaged log is kept for inspection; Ratis ignores it. */
    static final String DAMAGED = "damaged";

    private final Path directory;
    private final Path file;

    JoinMarker(Path directory) {
        this.directory = directory;
        this.file = directory.resolve("joining");
    }

    boolean exists() {
        return Files.exists(file);
    }

    boolean isMember() throws IOException {
        return exists() && Files.readString(file).strip().equals(MEMBER);
    }

    boolean isNewcomer() throws IOException {
        return exists() && Files.readString(file).strip().equals(NEWCOMER);
    }

    /** Prepares an empty metadata directory for a controller that adds itself to the quorum. */
    public static void writeForNewcomer(Path directory) throws IOException {
        new JoinMarker(Files.createDirectories(directory)).write(NEWCOMER);
    }

    void write(boolean isMember) throws IOException {
        write(isMember ? MEMBER : GUEST);
    }

    private void write(String word) throws IOException {
        try (var channel =
                FileChannel.open(
                        file,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            channel.write(ByteBuffer.wrap(word.getBytes(StandardCharsets.UTF_8)));
            channel.force(true);
        }
        syncDirectory();
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
        syncDirectory();
    }

    /** Whether a log exists, complete or not. Ratis keeps each log in its own subdirectory. */
    boolean hasLog() throws IOException {
        return !logs().isEmpty();
    }

    public static boolean hasLog(Path directory) throws IOException {
        return Files.isDirectory(directory) && new JoinMarker(directory).hasLog();
    }

    private List<Path> logs() throws IOException {
        try (Stream<Path> children = Files.list(directory)) {
            return children.filter(Files::isDirectory)
                    .filter(child -> !child.endsWith(DAMAGED))
                    .toList();
        }
    }

    /** Deletes the log and keeps the marker. */
    void deleteLog() throws IOException {
        for (Path log : logs()) {
            deleteAll(log);
        }
        syncDirectory();
    }

    /**
     * Moves the log to where Ratis does not open it, replacing any log that was moved there
     * earlier.
     */
    Path moveLogAside() throws IOException {
        Path aside = directory.resolve(DAMAGED);
        if (Files.exists(aside)) {
            deleteAll(aside);
        }
        for (Path log : logs()) {
            Files.move(log, aside);
        }
        syncDirectory();
        return aside;
    }

    private static void deleteAll(Path top) throws IOException {
        try (Stream<Path> files = Files.walk(top)) {
            files.sorted(Comparator.reverseOrder())
                    .forEach(path -> {
                        try {
                            Files.delete(path);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private void syncDirectory() throws IOException {
        Disk.real().syncDirectory(directory);
    }
}

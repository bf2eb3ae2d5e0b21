package io.taffrail.controller.projection;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import org.h2.engine.Constants;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each version of H2 its own file in the data directory. H2 opens a later version's file and
 * then fails on some of its pages, so a rollback needs the file as its release left it.
 */
public final class VersionedFile {

    private static final Logger LOG = LoggerFactory.getLogger(VersionedFile.class);

    private VersionedFile() {}

    /** Returns the file's JDBC URL. A missing file starts as a copy, to keep the history. */
    public static String prepare(Path directory) {
        Path name =
                directory.toAbsolutePath().normalize().resolve("projection-" + Constants.VERSION);
        Path file = Path.of(name + DatabaseFile.SUFFIX);
        if (Files.isDirectory(directory) && !Files.exists(file)) {
            try {
                if (lastUsed(directory) instanceof Path earlier) {
                    copy(earlier, file);
                }
            } catch (IOException e) {
                LOG.warn(
                        "cannot copy the previous projection database, so the history restarts; to try"
                                + " again, stop the controller and delete {}: {}",
                        file,
                        e.toString());
            }
        }
        return DatabaseFile.URL_PREFIX + name + ";DB_CLOSE_ON_EXIT=FALSE";
    }

    private static @Nullable Path lastUsed(Path directory) throws IOException {
        Path last = null;
        try (var files = Files.newDirectoryStream(directory, "projection*" + DatabaseFile.SUFFIX)) {
            for (Path each : files) {
                if (last == null
                        || Files.getLastModifiedTime(each)
                                        .compareTo(Files.getLastModifiedTime(last))
                                > 0) {
                    last = each;
                }
            }
        }
        return last;
    }

    private static void copy(Path from, Path to) throws IOException {
        Path partial = Path.of(to + ".new");
        try {
            Files.copy(from, partial, StandardCopyOption.REPLACE_EXISTING);
            try (var channel = FileChannel.open(partial, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
            Files.move(partial, to, StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(partial);
        }
    }
}

package io.taffrail.sql.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The directory for one process's temporary files and JVM crash report. Both processes delete it,
 * because either may be the last to exit.
 */
record EngineTempDirectory(Path path) {

    static EngineTempDirectory create() throws IOException {
        return new EngineTempDirectory(Files.createTempDirectory("taffrail-sql-"));
    }

    /** Deletes its contents. The operating system keeps the files that a process still has open. */
    void clear() {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(path)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            // It is already gone, or the operating system cleans it up later.
            return;
        }
    }

    void delete() {
        clear();
        try {
            Files.deleteIfExists(path);
        } catch (IOException e) {
            // It is already gone, or the operating system cleans it up later.
            return;
        }
    }
}

package io.taffrail.cli.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Operations on a directory and everything in it. */
final class FileTrees {

    private FileTrees() {}

    /** Does not follow symbolic links. */
    static List<Path> childrenFirst(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.toList().reversed();
        }
    }

    static void delete(Path directory) throws IOException {
        if (Files.exists(directory)) {
            for (Path file : childrenFirst(directory)) {
                Files.delete(file);
            }
        }
    }
}

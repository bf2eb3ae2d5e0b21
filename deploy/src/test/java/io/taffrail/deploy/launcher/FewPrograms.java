package io.taffrail.deploy.launcher;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * A PATH directory with only the standard programs that the launcher needs: no Java, Maven or Node.
 */
public final class FewPrograms {

    private static final List<String> NEEDED =
            List.of(
                    "bash",
                    "cat",
                    "chmod",
                    "cksum",
                    "curl",
                    "dirname",
                    "env",
                    "find",
                    "flock",
                    "grep",
                    "head",
                    "locale",
                    "mkdir",
                    "mktemp",
                    "mv",
                    "rm",
                    "readlink",
                    "nice",
                    "stat",
                    "setsid",
                    "sleep",
                    "sort");

    public static final String PATH = linked(Path.of("target", "few-programs").toAbsolutePath());

    private FewPrograms() {}

    private static String linked(Path directory) {
        try {
            Files.createDirectories(directory);
            for (String program : NEEDED) {
                Path link = directory.resolve(program);
                Path file = Path.of("/usr/bin", program);
                if (Files.exists(file) && !Files.exists(link)) {
                    Files.createSymbolicLink(link, file);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return directory.toString();
    }
}

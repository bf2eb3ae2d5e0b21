package io.taffrail.standalone.embedded;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What the node's process needs of the operating system. */
final class NodePlatform {

    private static final String PREFIX = "taffrail-embedded";

    private NodePlatform() {}

    /** Windows can neither sync a directory nor rename one that has open files. */
    static void requireSupported(String osName) {
        if (osName.startsWith("Windows")) {
            throw new IllegalStateException(
                    "Taffrail does not run on native Windows: run the tests in WSL 2, or start its image with Testcontainers (docs/guides/testing.md).");
        }
    }

    /** A new directory from which native libraries can be loaded, if there is such a place. */
    static Path createTemporaryDirectory() throws IOException {
        Path home = Path.of(System.getProperty("user.home"));
        if (allowsPrograms() || !Files.isWritable(home)) {
            return Files.createTempDirectory(PREFIX);
        }
        return Files.createTempDirectory(
                Files.createDirectories(home.resolve(".cache/taffrail/tmp")), PREFIX);
    }

    /** False if the temporary directory is mounted noexec. */
    private static boolean allowsPrograms() throws IOException {
        Path probe = Files.createTempFile(PREFIX, null);
        try {
            return probe.toFile().setExecutable(true) && Files.isExecutable(probe);
        } finally {
            Files.delete(probe);
        }
    }
}

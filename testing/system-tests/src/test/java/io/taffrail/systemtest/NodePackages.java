package io.taffrail.systemtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The npm packages that tests run, as listed in the lock file. */
public final class NodePackages {

    public static final Path DIRECTORY =
            Path.of("target", "test-classes", "clients", "node").toAbsolutePath();

    private static final Path BINARIES = DIRECTORY.resolve("node_modules").resolve(".bin");

    private NodePackages() {}

    /** Installs the packages if necessary. Tests in other processes wait until that is complete. */
    public static synchronized void install() {
        Path lock = DIRECTORY.resolve("install.lock");
        try (var file =
                        FileChannel.open(
                                lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                var _ = file.lock()) {
            installIfMissing();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void installIfMissing() {
        boolean isInstalled =
                Files.exists(DIRECTORY.resolve("node_modules").resolve("stripe"))
                        && Files.exists(BINARIES.resolve("wscat"));
        if (!isInstalled) {
            Program npm =
                    Program.run(
                            "npm",
                            "ci",
                            "--prefix",
                            DIRECTORY.toString(),
                            "--no-audit",
                            "--no-fund");
            assertThat(npm.exitCode()).as(npm.output()).isZero();
        }
    }

    /** The directory of their executables, for PATH. */
    public static Path binaries() {
        install();
        return BINARIES;
    }
}

package io.taffrail.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The packages of npm that tests run, as the lock file names them. */
public final class NodePackages {

    public static final Path DIRECTORY =
            Path.of("target", "test-classes", "clients", "node").toAbsolutePath();

    private static final Path BINARIES = DIRECTORY.resolve("node_modules").resolve(".bin");

    private NodePackages() {}

    /** Makes sure that they are there. Tests of another process wait until they are complete. */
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
                Files.exists(DIRECTORY.resolve("node_modules").resolve("@kafkajs"))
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

    /** Where their programs are, for a PATH. */
    public static Path binaries() {
        install();
        return BINARIES;
    }
}

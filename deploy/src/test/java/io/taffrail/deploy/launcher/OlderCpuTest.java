package io.taffrail.deploy.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.taffrail.deploy.containers.Shell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The build's startup cache, which the launcher creates as it does in images and packages. */
@Tag("system")
@Tag("swarm")
@Tag("deployment")
class OlderCpuTest {
    private static final Duration LIMIT = Duration.ofMinutes(4);
    private static final String LAUNCH =
            """
            scripts=$PWD/deploy/launcher lib=$(pwd -P)/target/dist/lib start_cache=$PWD/target/dist/taffrail.aot
            . "$scripts/taffrail.sh"
            launch broker
            """;

    @TempDir Path directory;

    /** Loads a broker's main class. The JVM fails if it cannot use the cache. */
    private Shell load(String javaHome, String options) throws Exception {
        String all =
                "-XX:AOTMode=on -XX:-CreateCoredumpOnCrash -XX:ErrorFile=%s %s --dry-run"
                        .formatted(directory.resolve("crash"), options);
        assertThat(Path.of("..", "target", "dist", "taffrail.aot"))
                .as("run ./taffrail build first")
                .exists();
        return Shell.run(
                Map.of("JAVA_HOME", javaHome, "TAFFRAIL_WATCH", "off", "TAFFRAIL_JAVA_OPTS", all),
                LIMIT,
                "sh",
                "-c",
                LAUNCH);
    }

    @Test
    void theCacheWorksOnACpuWithoutAvx() throws Exception {
        assumeTrue(
                System.getProperty("os.name").equals("Linux")
                        && System.getProperty("os.arch").equals("amd64"),
                "the emulator runs only on linux-amd64");
        assumeTrue(
                Shell.run(Map.of(), LIMIT, "qemu-x86_64", "--version").exitCode() == 0,
                "Missing program: qemu-x86_64");
        Path java = Files.createDirectory(directory.resolve("bin")).resolve("java");
        Files.writeString(
                java,
                "#!/bin/sh\nexec qemu-x86_64 -cpu Nehalem '%s/bin/java' \"$@\"\n"
                        .formatted(System.getProperty("java.home")));
        assertThat(java.toFile().setExecutable(true)).isTrue();

        Shell loaded = load(directory.toString(), "");

        assertThat(loaded.exitCode()).as(loaded.output()).isZero();
    }

    @Test
    void theCacheHoldsNoMachineCode() throws Exception {
        Shell loaded =
                load(
                        System.getProperty("java.home"),
                        "-XX:+AOTAdapterCaching -Xlog:aot+codecache+init=debug");

        assertThat(loaded.exitCode()).as(loaded.output()).isZero();
        assertThat(loaded.output()).contains("AOT Code Cache is empty");
    }
}

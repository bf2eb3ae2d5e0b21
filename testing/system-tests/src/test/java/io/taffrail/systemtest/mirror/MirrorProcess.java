package io.taffrail.systemtest.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** {@code taffrail mirror run} in a separate process. */
public final class MirrorProcess implements AutoCloseable {

    private final Process process;
    private final Path log;

    public MirrorProcess(Path directory, String... options) throws IOException {
        log = Files.createTempFile(directory, "mirror", ".log");
        List<String> command =
                new ArrayList<>(List.of(SourceTree.LAUNCHER.toString(), "mirror", "run"));
        command.addAll(List.of(options));
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
    }

    String output() throws IOException {
        return Files.readString(log);
    }

    void stop() throws Exception {
        process.destroy();
        assertThat(process.waitFor(30, TimeUnit.SECONDS)).isTrue();
        assertThat(output()).doesNotContain("did not shut down", "Exception");
    }

    /** Kills it. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

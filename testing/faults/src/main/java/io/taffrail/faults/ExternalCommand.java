package io.taffrail.faults;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** Runs an external command, which must succeed. */
final class ExternalCommand {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);

    private ExternalCommand() {}

    /** Returns the command's output. */
    static String run(String... command) throws IOException, InterruptedException {
        return run(Map.of(), command);
    }

    static String run(Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        return run(TIMEOUT, environment, command);
    }

    static String run(Duration timeout, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        // Reading from a pipe would block beyond the timeout.
        Path output = Files.createTempFile("taffrail-command", ".log");
        try {
            var builder =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            Process process = builder.start();
            process.getOutputStream().close();
            boolean hasExited = process.waitFor(timeout);
            String printed = new String(Files.readAllBytes(output), StandardCharsets.UTF_8);
            if (!hasExited || process.exitValue() != 0) {
                process.destroyForcibly();
                String outcome =
                        hasExited ? "failed" : "timed out after " + timeout.toSeconds() + " s";
                throw new IOException(
                        "'%s' %s: %s"
                                .formatted(String.join(" ", command), outcome, printed.strip()));
            }
            return printed;
        } finally {
            Files.delete(output);
        }
    }
}

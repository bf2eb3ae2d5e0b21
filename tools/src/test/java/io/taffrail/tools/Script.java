package io.taffrail.tools;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The exit code and output of a shell script. */
record Script(int exitCode, String output) {

    static final Path TREE = Path.of("..").toAbsolutePath().normalize();

    /** The script sees only {@code PATH} and the given variables, and stops at an error. */
    static Script run(Path directory, Map<String, String> variables, String script)
            throws IOException, InterruptedException {
        Path output = Files.createTempFile("script", ".out");
        try {
            var builder =
                    new ProcessBuilder("sh", "-euc", script)
                            .directory(directory.toFile())
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile());
            builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
            builder.environment().putAll(variables);
            Process process = builder.start();
            process.getOutputStream().close();
            if (!process.waitFor(2, TimeUnit.MINUTES)) {
                process.destroyForcibly().waitFor();
                throw new AssertionError(script + " did not end: " + Files.readString(output));
            }
            return new Script(process.exitValue(), Files.readString(output));
        } finally {
            Files.delete(output);
        }
    }
}

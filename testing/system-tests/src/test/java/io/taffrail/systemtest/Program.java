package io.taffrail.systemtest;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The exit status and output of a real program, run as a user would. */
public record Program(int exitCode, String output) {

    private static final int TIMEOUT_S = 150;

    public static Program run(String... command) {
        return runWithInput("", command);
    }

    /** One line for a shell, exactly as it would be typed. */
    public static Program shell(String line) {
        return run("bash", "-c", line);
    }

    /** One of Kafka's own tools. */
    public static Program kafkaTool(String mainClass, String... arguments) {
        return KafkaCommands.contain(mainClass)
                ? KafkaCommands.run(mainClass, arguments)
                : kafkaToolWithInput("", mainClass, arguments);
    }

    public static Program kafkaToolWithInput(String input, String mainClass, String... arguments) {
        List<String> command = new ArrayList<>(KafkaCommands.java());
        command.add(mainClass);
        command.addAll(List.of(arguments));
        return runWithInput(input, command.toArray(String[]::new));
    }

    public static Program runWithInput(String input, String... command) {
        return run(TIMEOUT_S, input, command);
    }

    /** For slow programs, such as a browser on a busy machine. */
    public static Program runWithin(int seconds, String... command) {
        return run(seconds, "", command);
    }

    /** For a program that reports its progress. It is terminated only after that much silence. */
    public static Program runWhilePrinting(Duration silence, List<String> command) {
        try {
            Path output = Files.createTempFile("program", ".out");
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            try {
                for (long size = 0; !process.waitFor(silence); size = Files.size(output)) {
                    if (Files.size(output) == size) {
                        throw new AssertionError(
                                "no progress for %d s after: %s"
                                        .formatted(silence.toSeconds(), Files.readString(output)));
                    }
                }
                return new Program(process.exitValue(), Files.readString(output));
            } finally {
                // SIGTERM lets it stop its own processes.
                process.destroy();
                process.waitFor(TIMEOUT_S, TimeUnit.SECONDS);
                process.destroyForcibly();
                Files.delete(output);
            }
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(String.join(" ", command) + " could not be run", e);
        }
    }

    private static Program run(int timeoutS, String input, String... command) {
        try {
            Path output = Files.createTempFile("program", ".out");
            Process process =
                    new ProcessBuilder(command)
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            try (var stdin = process.getOutputStream()) {
                stdin.write(input.getBytes(StandardCharsets.UTF_8));
            } catch (IOException closed) {
                // If the program exits before reading all input, its output shows why.
            }
            if (!process.waitFor(timeoutS, TimeUnit.SECONDS)) {
                process.destroyForcibly();
                throw new AssertionError(
                        String.join(" ", command)
                                + " did not end; it printed: "
                                + Files.readString(output));
            }
            String printed = Files.readString(output);
            Files.delete(output);
            return new Program(process.exitValue(), printed);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(String.join(" ", command) + " could not be run", e);
        }
    }
}

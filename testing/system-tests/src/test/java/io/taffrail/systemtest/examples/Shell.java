package io.taffrail.systemtest.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;

/**
 * One bash process for all commands of a page, so that variables and jobs persist as they do for a
 * reader.
 */
final class Shell implements AutoCloseable {

    private static final Duration WAIT = Duration.ofSeconds(150);
    private static final Duration POLL = Duration.ofMillis(10);

    private final Path directory;
    private final Process process;
    private final StringBuffer printed = new StringBuffer();
    private int commands;

    Shell(Path directory) throws IOException {
        this.directory = directory;
        this.process =
                new ProcessBuilder("bash", "--noprofile", "--norc")
                        .directory(directory.toFile())
                        .redirectErrorStream(true)
                        .start();
        Thread.ofVirtual().start(this::listen);
        // Otherwise a job shares the process group of the shell, and its signals.
        run("set -m");
    }

    /** Returns the output of the command once it exits. */
    String run(String command) {
        String end = "-- end of command " + ++commands;
        int from = printed.length();
        type("{ " + command + "\n} </dev/null; printf '\\n%s\\n' '" + end + "'\n");
        await(command).atMost(WAIT).pollInterval(POLL).until(() -> printed.indexOf(end, from) >= 0);
        return printed.substring(from, printed.indexOf(end, from)).strip();
    }

    /** Starts a long-running program, and waits until it has printed the expected output. */
    void start(String command, Pattern expected) {
        Path log = directory.resolve("job-" + ++commands + ".log");
        String program = command.substring(0, command.lastIndexOf('&'));
        run("{ " + program + "\n} >" + log + " 2>&1 &");
        await(command)
                .atMost(WAIT)
                .untilAsserted(() -> assertThat(Files.readString(log)).matches(expected));
    }

    private void type(String text) {
        try {
            process.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            throw new UncheckedIOException("nothing more can be typed after " + printed, e);
        }
    }

    private void listen() {
        try (var output = process.inputReader(StandardCharsets.UTF_8)) {
            char[] part = new char[4096];
            int count = output.read(part);
            while (count >= 0) {
                printed.append(part, 0, count);
                count = output.read(part);
            }
        } catch (IOException closed) {
            // Keep the output read so far.
        }
    }

    @Override
    public void close() {
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
    }
}

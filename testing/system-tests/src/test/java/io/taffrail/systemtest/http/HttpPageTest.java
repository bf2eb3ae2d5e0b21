package io.taffrail.systemtest.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.manual.Manual;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the HTTP guides as they are written. */
@Tag("system")
class HttpPageTest {

    /** A stream runs until it is stopped. */
    private static final int STREAM_S = 5;

    private static final Duration WAIT = Duration.ofSeconds(60);

    /** A one-pixel image. */
    private static final String PICTURE =
            "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg==";

    @TempDir private Path directory;

    @Test
    void everyCommandPrintsTheDocumentedOutput() throws Exception {
        Files.write(directory.resolve("pic.png"), Base64.getDecoder().decode(PICTURE));
        try (Standalone node = Standalone.start(Node.options(directory.resolve("data")))) {
            String address = address(node);
            awaitGroupCoordinator(node);
            var softly = new SoftAssertions();
            int run = 0;
            for (ConsoleStep step : Manual.HTTP.steps()) {
                String command = step.command().replace("localhost:8080", address);
                String output = step.output().replace("localhost:8080", address);
                if (command.startsWith("wscat")) {
                    converse(command, output);
                } else if (command.startsWith("tail -f app.log")) {
                    follow(command, output);
                } else {
                    String printed = Program.shell(line(command)).output();
                    softly.assertThat(printed.strip().replace("\r", ""))
                            .as(step.command())
                            .matches(ConsoleStep.pattern(output));
                }
                run++;
            }
            softly.assertAll();
            assertThat(run).isGreaterThan(25);
        }
    }

    private static String address(Standalone node) {
        return node.httpUrl().replace("http://127.0.0.1", "localhost");
    }

    /** Types the text after {@code >} once all preceding output has been printed. */
    private static void converse(String command, String lines) {
        try (Terminal terminal = Terminal.run(command)) {
            terminal.prints("Connected");
            lines.lines()
                    .forEach(line -> {
                        if (line.startsWith("> ")) {
                            terminal.types(line.substring(2));
                        } else {
                            terminal.prints(line);
                        }
                    });
        }
    }

    /**
     * The log has two lines, and gets a third once they are sent. Then curl shows their reports.
     */
    private void follow(String command, String lines) throws IOException {
        Path log = directory.resolve("app.log");
        Files.writeString(log, "started\nready\n");

        try (Terminal terminal = Terminal.run("cd " + directory + "; " + command)) {
            await().atMost(WAIT)
                    .until(() -> {
                        Files.writeString(log, "working\n", StandardOpenOption.APPEND);
                        return terminal.text().contains("offset");
                    });
            lines.lines().forEach(terminal::prints);
        }
    }

    private String line(String command) {
        // Hides curl's progress meter, which is meant for a terminal, and limits the duration of
        // endless streams.
        String quiet = command.replaceAll("curl (?!-s)", "curl -s ");
        boolean isEndless = quiet.contains("curl -s -N");
        String typed = "cd " + directory + "; " + quiet;
        return isEndless
                ? "timeout " + STREAM_S + " bash -c '" + typed.replace("'", "'\\''") + "'"
                : typed;
    }

    /**
     * A transaction that waits too long for the coordinator is retried, and gets other offsets than
     * the page shows.
     */
    private static void awaitGroupCoordinator(Standalone node) throws Exception {
        try (var admin =
                Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + node.kafkaPort()))) {
            admin.listConsumerGroupOffsets("billing").partitionsToOffsetAndMetadata().get();
        }
    }
}

package io.taffrail.systemtest.transactions;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.systemtest.CurrentPython;
import io.taffrail.systemtest.Installed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;

/**
 * A client library whose transactions the tests use, unmodified, each as a small separate program.
 * A program is started with the bootstrap servers and a transactional id, prints {@code ready} when
 * it has its producer id, and responds to each input line with one line:
 *
 * <ul>
 *   <li>{@code begin TOPIC VALUE} begins a transaction, sends a record and prints {@code open};
 *   <li>{@code commit} prints {@code committed}, or {@code fenced} if another producer has taken
 *       the id;
 *   <li>{@code abort} prints {@code aborted};
 *   <li>{@code copy SOURCE GROUP TARGET COUNT} copies records and commits the group's offset in one
 *       transaction, and prints {@code copied}.
 * </ul>
 */
enum TransactionalClient {
    JAVA(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xmx96m",
            "-cp",
            System.getProperty("java.class.path"),
            JavaTransactionProgram.class.getName()),
    CONFLUENT_PYTHON(Installed.PYTHON, "python/transactions.py"),
    CURRENT_CONFLUENT(CurrentPython.NAME, "python/transactions.py"),
    KAFKAJS("node", "node/transactions.js");

    private static final Path PROGRAMS = Path.of("target", "test-classes", "clients");

    private final List<String> program;

    TransactionalClient(String... program) {
        this.program = List.of(program);
    }

    Running start(String bootstrapServers, String transactionalId) throws IOException {
        List<String> command = CurrentPython.resolve(program);
        command.add(bootstrapServers);
        command.add(transactionalId);
        var process =
                new ProcessBuilder(command)
                        .directory(PROGRAMS.toFile())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        var running = new Running(process, process.inputReader(), process.outputWriter());
        running.hear("ready");
        return running;
    }

    record Running(Process process, BufferedReader said, Writer told) implements AutoCloseable {

        /** Sends a command, and waits for the expected response. */
        void tell(String line, String response) throws IOException {
            told.write(line + "\n");
            told.flush();
            hear(response);
        }

        private void hear(String expected) throws IOException {
            assertThat(said.readLine()).isEqualTo(expected);
        }

        @Override
        public void close() {
            process.destroyForcibly();
        }
    }
}

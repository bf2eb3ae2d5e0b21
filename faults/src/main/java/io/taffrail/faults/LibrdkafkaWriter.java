package io.taffrail.faults;

import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * An idempotent librdkafka producer, in a Python process. It is never restarted, so a fatal error
 * or an undelivered record fails the run. Its log is {@code librdkafka.log}.
 */
record LibrdkafkaWriter(RecordedTopic topic, Path logDirectory) {

    static final String NAME = "librdkafka";

    void run(Clients clients, long periodNs) {
        try {
            Process process = start();
            Thread reports = Thread.ofPlatform().daemon().start(() -> readReports(process));
            try (var records = process.outputWriter(StandardCharsets.UTF_8)) {
                for (long number = 0; clients.proceedAfter(periodNs); number++) {
                    topic.history().begin(NAME, number);
                    records.write(
                            "%d %d %d\n"
                                    .formatted(
                                            number,
                                            number % topic.partitionCount(),
                                            System.nanoTime()));
                    records.flush();
                }
            }
            reports.join();
            if (process.waitFor() != 0) {
                throw new IOException("the producer exited with status " + process.exitValue());
            }
        } catch (IOException | InterruptedException e) {
            throw new IllegalStateException("see " + log(), e);
        }
    }

    private Path log() {
        return logDirectory.resolve(NAME + ".log");
    }

    private Process start() throws IOException {
        if (topic.endpoints().hasTls()) {
            throw new IllegalArgumentException("the workload librdkafka-producer needs --tls off");
        }
        List<String> command = new ArrayList<>(topic.endpoints().commandPrefix());
        try (InputStream script =
                Objects.requireNonNull(LibrdkafkaWriter.class.getResourceAsStream("/produce.py"))) {
            command.addAll(
                    List.of(
                            System.getenv().getOrDefault("PYTHON", "python3"),
                            "-c",
                            new String(script.readAllBytes(), StandardCharsets.UTF_8),
                            topic.endpoints().bootstrap(),
                            topic.name()));
        }
        Process process =
                new ProcessBuilder(command)
                        .redirectError(ProcessBuilder.Redirect.appendTo(log().toFile()))
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        return process;
    }

    private void readReports(Process process) {
        process.inputReader(StandardCharsets.UTF_8)
                .lines()
                .map(line -> line.split(" "))
                .forEach(fields ->
                        topic.history()
                                .add(
                                        new WriteOperation(
                                                NAME,
                                                Long.parseLong(fields[0]),
                                                Integer.parseInt(fields[1]),
                                                Long.parseLong(fields[2]),
                                                System.nanoTime(),
                                                Outcome.valueOf(fields[3]),
                                                Long.parseLong(fields[4]),
                                                false)));
    }
}

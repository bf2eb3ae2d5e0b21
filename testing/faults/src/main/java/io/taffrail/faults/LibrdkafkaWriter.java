package io.taffrail.faults;

import io.taffrail.faults.WriteOperation.Outcome;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * An idempotent librdkafka producer, in a Python process. It is never restarted, so a fatal error
 * or an undelivered record fails the run. Its log is {@code librdkafka.log}.
 */
record LibrdkafkaWriter(RecordedTopic topic, Path logDirectory) {

    static final String NAME = "librdkafka";

    void run(Clients clients, long periodNs) {
        try {
            Process process =
                    Librdkafka.installed()
                            .start("/produce.py", topic.endpoints(), log(), topic.name());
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

package io.taffrail.systemtest.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.systemtest.NodeProcess;
import io.taffrail.systemtest.Program;
import io.taffrail.systemtest.SourceTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the Java worker of the queues guide on jobs that together outlast the default lock. */
@Tag("system")
@Tag("swarm")
@Tag("clients")
@Timeout(400)
class GuideWorkerTest {
    private static final int JOBS = 400;
    private static final String PROGRAM =
            """
            import java.time.Duration;
            import java.util.*;
            import org.apache.kafka.clients.consumer.*;
            import org.apache.kafka.common.serialization.StringDeserializer;

            boolean send(ConsumerRecord<String, String> record) {
                System.out.println("job " + record.value());
                java.util.concurrent.locks.LockSupport.parkNanos(100_000_000);
                return true;
            }

            void main() {
            %s
            }
            """;

    @Test
    void eachJobRunsOnce(@TempDir Path directory) throws Exception {
        String guide = Files.readString(SourceTree.resolve("docs", "guides", "queues.md"));
        String example = guide.split("```java\n")[1].split("```")[0];
        Path source = directory.resolve("Worker.java");
        Path output = directory.resolve("worker.log");
        try (var node = new NodeProcess(directory)) {
            node.start(
                    "offsets.topic.num.partitions=1",
                    "share.coordinator.state.topic.num.partitions=1");
            try (var topic =
                    new QueueFixture(
                            Map.of("bootstrap.servers", node.bootstrapServers()), "emails")) {
                topic.create(1).produce(JOBS, JOBS);
            }
            String queue = node.httpUrl() + "/topics/emails/queues/mailers";
            assertThat(Program.run("curl", "-sf", "-XPUT", queue).exitCode()).isZero();
            Files.writeString(
                    source,
                    PROGRAM.formatted(example.replace("localhost:9092", node.bootstrapServers())));

            Process worker =
                    new ProcessBuilder(
                                    Path.of(System.getProperty("java.home"), "bin", "java")
                                            .toString(),
                                    "-XX:TieredStopAtLevel=1",
                                    "-cp",
                                    System.getProperty("java.class.path"),
                                    source.toString())
                            .redirectErrorStream(true)
                            .redirectOutput(output.toFile())
                            .start();
            try {
                await().pollInterval(Duration.ofSeconds(1))
                        .atMost(Duration.ofMinutes(3))
                        .until(() ->
                                !worker.isAlive()
                                        || Program.run("curl", "-s", queue)
                                                .output()
                                                .contains("\"accepted\":" + JOBS));
            } finally {
                worker.destroyForcibly().waitFor();
            }
        }

        assertThat(Files.readAllLines(output).stream().filter(line -> line.startsWith("job ")))
                .as(Files.readString(output))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, JOBS).mapToObj(job -> "job " + job).toList());
    }
}

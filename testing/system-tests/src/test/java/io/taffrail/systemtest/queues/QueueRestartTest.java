package io.taffrail.systemtest.queues;

import static io.taffrail.protocol.wire.QueueCommand.GROUP_DEFAULT;
import static io.taffrail.systemtest.queues.WorkQueueTest.value;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.standalone.Standalone;
import io.taffrail.standalone.UpOptions;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A queue without workers, while its log is compacted and its node restarts. */
@Tag("system")
class QueueRestartTest {

    @TempDir private Path data;

    private Standalone start() throws Exception {
        var settings = Map.of("log.cleaner.backoff.ms", "50", "offsets.topic.num.partitions", "1");
        return Standalone.start(new UpOptions(data, 0, 0, "127.0.0.1", settings));
    }

    @Test
    void aShutdownSpendsNoAttemptAndTheQueueIsReportedWithoutWorkers() throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            try (var node = start();
                    var fixture = new QueueFixture(node, "jobs").create(1)) {
                fixture.produce(1, 1);
                WorkQueue queue = WorkQueueTest.of(node, "jobs", "jobs");
                value(queue.create());
                client.newWebSocketBuilder()
                        .buildAsync(
                                URI.create(
                                        node.httpUrl().replace("http", "ws")
                                                + "/topics/jobs/queues/jobs/ws"),
                                new WebSocket.Listener() {})
                        .join();
                await().until(() -> WorkQueueTest.counts(queue).inFlight() == 1);
            }
            try (var node = start()) {
                var scrape =
                        HttpRequest.newBuilder(URI.create(node.httpUrl() + "/metrics")).build();
                await().atMost(Duration.ofSeconds(30))
                        .untilAsserted(() ->
                                assertThat(client.send(scrape, BodyHandlers.ofString()).body())
                                        .containsPattern(
                                                "taffrail_queue_oldest_seconds.*\"jobs\""));
                assertThat(
                                value(
                                                WorkQueueTest.of(node, "jobs", "jobs")
                                                        .open()
                                                        .receive(1, 1, GROUP_DEFAULT))
                                        .jobs())
                        .extracting(Job::deliveryCount)
                        .containsExactly(1);
            }
        }
    }

    @Test
    void aRedriveReportsACompactedRecordAsDeleted() throws Exception {
        try (var node = start();
                var fixture = new QueueFixture(node, "jobs")) {
            fixture.set("errors.deadletterqueue.topic.name=dlq.jobs");
            var compacted =
                    Map.of(
                            "cleanup.policy",
                            "compact",
                            "segment.ms",
                            "50",
                            "min.cleanable.dirty.ratio",
                            "0.01");
            fixture.admin
                    .createTopics(
                            List.of(
                                    new NewTopic("jobs", 1, (short) 1).configs(compacted),
                                    new NewTopic("dlq.jobs", 1, (short) 1)
                                            .configs(
                                                    Map.of(
                                                            "errors.deadletterqueue.group.enable",
                                                            "true"))))
                    .all()
                    .get();
            fixture.produce(2, 2);
            WorkQueue queue = WorkQueueTest.of(node, "jobs", "jobs");
            var receipts =
                    value(queue.open().receive(2, 1 << 20, GROUP_DEFAULT)).jobs().stream()
                            .map(Job::receipt)
                            .toList();
            value(queue.settle(receipts, Action.REJECT, GROUP_DEFAULT, null));
            await().until(() -> WorkQueueTest.counts(queue).deadLettered() == 2);

            WorkQueue probe = WorkQueueTest.of(node, "jobs", "probe");
            await().atMost(Duration.ofSeconds(30))
                    .until(() -> {
                        fixture.produce(1, 1);
                        Job first =
                                value(probe.open().receive(1, 1, GROUP_DEFAULT)).jobs().getFirst();
                        value(probe.settle(List.of(first.receipt()), Action.RETURN, 0, null));
                        return first.offset() > 0;
                    });

            assertThat(value(queue.redrive(10)))
                    .isEqualTo(
                            new WorkQueue.Redriven(
                                    2,
                                    1,
                                    List.of(new WorkQueue.Deleted(0, 0, 0, 0)),
                                    0,
                                    List.of(),
                                    0L));
        }
    }
}

package io.taffrail.systemtest.queues;

import static io.taffrail.protocol.wire.QueueCommand.GROUP_DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.standalone.Standalone;
import io.taffrail.systemtest.Node;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/** The gateway's queue API against a real node. */
@Tag("system")
@Tag("smoke")
class WorkQueueTest {

    private static WorkQueue of(String topic, String group) throws Exception {
        return of(Node.shared(), topic, group);
    }

    static WorkQueue of(Standalone node, String topic, String group) throws Exception {
        var context = Standalone.class.getDeclaredField("context");
        context.setAccessible(true);
        return ((ApplicationContext) context.get(node))
                .getBean(WorkQueue.Directory.class)
                .of(topic, group, Access.unrestricted(new Caller(Principal.node(""), "")));
    }

    static <T> T value(CompletableFuture<CallResult<T>> response) {
        return value(response.join());
    }

    static <T> T value(CallResult<T> response) {
        return response.fold(
                Function.identity(),
                why -> {
                    throw new AssertionError(why);
                });
    }

    private static List<Job> receive(WorkQueue queue, int max, long lockMs, long waitMs) {
        List<Job> jobs = value(queue.open().receive(max, 1 << 20, lockMs)).jobs();
        return !jobs.isEmpty() || waitMs == 0
                ? jobs
                : await().atMost(Duration.ofMillis(waitMs))
                        .until(() -> receive(queue, max, lockMs, 0), found -> !found.isEmpty());
    }

    private static QueueResult settle(WorkQueue queue, Job job, Action action, long millis) {
        return value(queue.settle(List.of(job.receipt()), action, millis, "bad input")).getFirst();
    }

    static QueueCounts counts(WorkQueue queue) {
        return value(queue.counts()).getFirst().counts();
    }

    @Test
    void receiptsSettleSingleRecordsAndExpire() throws Exception {
        try (var fixture = new QueueFixture(Node.shared(), "receipts").create(1)) {
            fixture.produce(3, 3);
            WorkQueue queue = of("receipts", "receipts");
            List<Job> jobs = receive(queue, 2, GROUP_DEFAULT, 0);
            assertThat(jobs).extracting(Job::offset).containsExactly(0L, 1L);
            assertThat(settle(queue, jobs.get(0), Action.ACCEPT, GROUP_DEFAULT))
                    .isEqualTo(QueueResult.DONE);
            assertThat(settle(queue, jobs.get(0), Action.ACCEPT, GROUP_DEFAULT))
                    .isEqualTo(QueueResult.UNCHANGED);
            assertThat(
                            settle(
                                            of("receipts", "other"),
                                            jobs.get(1),
                                            Action.ACCEPT,
                                            GROUP_DEFAULT)
                                    .error()
                                    .reason())
                    .isEqualTo(ErrorCode.INVALID_REQUEST);
            settle(queue, jobs.get(1), Action.RELEASE, 60_000);
            assertThat(counts(queue))
                    .extracting(QueueCounts::ready, QueueCounts::delayed, QueueCounts::accepted)
                    .containsExactly(1L, 1L, 1L);

            Job expiring = receive(queue, 5, 100, 0).getFirst();
            Job again = receive(queue, 5, GROUP_DEFAULT, 10_000).getFirst();
            assertThat(again.deliveryCount()).isEqualTo(2);
            assertThat(settle(queue, expiring, Action.ACCEPT, GROUP_DEFAULT).error().reason())
                    .isEqualTo(ErrorCode.INVALID_RECORD_STATE);
            settle(queue, again, Action.RETURN, 0);

            fixture.set("share.paused=true");
            assertThat(receive(queue, 5, GROUP_DEFAULT, 0)).isEmpty();
            var waiting = queue.awaitRecords(20_000);
            fixture.set("share.paused=false");
            assertThat(waiting).succeedsWithin(Duration.ofSeconds(15));
            assertThat(receive(queue, 5, GROUP_DEFAULT, 10_000))
                    .extracting(Job::deliveryCount)
                    .containsExactly(2);

            fixture.admin
                    .deleteRecords(
                            Map.of(
                                    new TopicPartition("receipts", 0),
                                    RecordsToDelete.beforeOffset(3)))
                    .all()
                    .get();
            assertThat(counts(queue))
                    .extracting(QueueCounts::lostOffsets, QueueCounts::inFlight)
                    .containsExactly(1L, 1L);
            value(queue.delete());
            assertThat(value(queue.counts()).getFirst().error().reason())
                    .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        }
    }

    @Test
    void aDeadLetterWaitsForItsTopicAndIsRedrivenOnce() throws Exception {
        try (var fixture =
                new QueueFixture(Node.shared(), "redriven")
                        .create(1)
                        .set(
                                "errors.deadletterqueue.topic.name=dlq.redriven",
                                "errors.deadletterqueue.copy.record.enable=true",
                                "share.delivery.delay.ms=300")) {
            fixture.produce(1, 1);
            WorkQueue queue = of("redriven", "redriven");
            settle(
                    queue,
                    receive(queue, 1, GROUP_DEFAULT, 10_000).getFirst(),
                    Action.REJECT,
                    GROUP_DEFAULT);
            await().untilAsserted(() ->
                    assertThat(counts(queue).problem()).contains("dlq.redriven does not exist"));
            fixture.admin
                    .createTopics(
                            List.of(
                                    new NewTopic("dlq.redriven", 1, (short) 1)
                                            .configs(
                                                    Map.of(
                                                            "errors.deadletterqueue.group.enable",
                                                            "true"))))
                    .all()
                    .get();
            await().until(() -> counts(queue).deadLettered() == 1);
            List<String> letters = new ArrayList<>();
            value(of("dlq.redriven", "inspect").open().receive(5, 1 << 20, GROUP_DEFAULT))
                    .forEach((_, record) ->
                            letters.add(
                                    StandardCharsets.UTF_8.decode(record.value())
                                            + " "
                                            + DeadLetter.of(record).message()));
            assertThat(letters).containsExactly("0 bad input");
            // It also examines the letters that other tests have left in the default topic.
            WorkQueue.Redriven redriven = value(queue.redrive(1_000));
            assertThat(redriven)
                    .isEqualTo(
                            new WorkQueue.Redriven(
                                    redriven.examined(), 1, List.of(), 0, List.of(), 0L));
            assertThat(value(queue.redrive(10)).examined()).isZero();
            assertThat(receive(queue, 5, GROUP_DEFAULT, 0))
                    .extracting(Job::deliveryCount)
                    .containsExactly(1);

            value(queue.delete());
            value(queue.create());
            assertThat(value(queue.redrive(10)).examined()).isZero();
        }
    }

    @Test
    void lastAttemptsOfSeveralPartitionsAreDeliveredOneAtATime() throws Exception {
        try (var fixture =
                new QueueFixture(Node.shared(), "last-attempts")
                        .create(3)
                        .set("share.delivery.count.limit=2")) {
            fixture.produce(12, 12);
            WorkQueue queue = of("last-attempts", "last-attempts");
            value(queue.create());
            List<Job> jobs = receive(queue, 100, GROUP_DEFAULT, 0);
            assertThat(jobs).hasSize(12).extracting(Job::partition).contains(0, 1, 2);
            jobs.forEach(job -> settle(queue, job, Action.RELEASE, 0));

            for (int i = 0; i < 12; i++) {
                assertThat(receive(queue, 100, GROUP_DEFAULT, 0))
                        .extracting(Job::deliveryCount)
                        .containsExactly(2);
            }
        }
    }

    @Test
    void queuesThatArePolledInTurnReadAllPartitions() throws Exception {
        try (var fixture = new QueueFixture(Node.shared(), "in-turn").create(2)) {
            fixture.produce(400, 400);
            List<WorkQueue> queues = List.of(of("in-turn", "turn-a"), of("in-turn", "turn-b"));
            queues.forEach(queue -> value(queue.create()));
            List<Job> ofFirst = new ArrayList<>();
            for (int i = 0; i < 40; i++) {
                ofFirst.addAll(receive(queues.getFirst(), 1, GROUP_DEFAULT, 0));
                receive(queues.getLast(), 1, GROUP_DEFAULT, 0);
            }
            assertThat(ofFirst).extracting(Job::partition).contains(0, 1);
        }
    }

    @Test
    void aTransactionMarkerIsNotTheOldestRecord() throws Exception {
        try (var fixture = new QueueFixture(Node.shared(), "markers").create(1);
                var producer = fixture.producer(Map.of("transactional.id", "markers"))) {
            producer.initTransactions();
            for (int i = 0; i < 2; i++) {
                producer.beginTransaction();
                producer.send(new ProducerRecord<>("markers", "job"));
                producer.commitTransaction();
            }
            WorkQueue queue = of("markers", "markers");
            settle(
                    queue,
                    receive(queue, 1, GROUP_DEFAULT, 0).getFirst(),
                    Action.ACCEPT,
                    GROUP_DEFAULT);
            assertThat(counts(queue).oldestTimestampMs()).isPositive();

            settle(
                    queue,
                    receive(queue, 1, GROUP_DEFAULT, 0).getFirst(),
                    Action.ACCEPT,
                    GROUP_DEFAULT);
            await().until(() -> counts(queue).startOffset() == 4);
            assertThat(counts(queue).lag()).isZero();
        }
    }

    @Test
    void aReceiveFindsARecordBehindMegabytesOfBlockedOnes() throws Exception {
        try (var fixture =
                        new QueueFixture(Node.shared(), "long-scan")
                                .create(1)
                                .set("share.ordering=key");
                var producer = fixture.producer(Map.of("compression.type", "lz4"))) {
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>("long-scan", "hot", "x".repeat(900_000))).get();
            }
            producer.send(new ProducerRecord<>("long-scan", "other", "")).get();
            WorkQueue queue = of("long-scan", "long-scan");

            assertThat(receive(queue, 1, GROUP_DEFAULT, 0))
                    .extracting(Job::offset)
                    .containsExactly(0L);
            assertThat(receive(queue, 1, GROUP_DEFAULT, 0))
                    .extracting(Job::offset)
                    .containsExactly(30L);
        }
    }
}

package io.taffrail.gateway.canary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterOperations;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Clock;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A failover test on an in-memory cluster, and its report. */
@Tag("slow")
class LeaderDrillTest {

    private static final int STEADY_MS = 100;
    private static final int GAP_MS = 200;
    private static final int PATIENT_MS = 10_000;
    private static final int IMPATIENT_MS = 250;

    /** Long enough for several records to time out, as the first ones do on a slow machine. */
    private static final int IMPATIENT_STEADY_MS = 1_000;

    private final MemoryCluster cluster = new MemoryCluster();
    private final ClusterOperations operations = cluster.linked().operations();
    private final Clock clock = Clock.system();
    private final Queue<Supplier<CompletableFuture<?>>> moves = new ConcurrentLinkedQueue<>();
    private CompletableFuture<?> lastWrite = CompletableFuture.completedFuture(null);
    private final LeaderDrill drill = drill(STEADY_MS, PATIENT_MS);
    private final LeaderDrill impatient = drill(IMPATIENT_STEADY_MS, IMPATIENT_MS);

    private LeaderDrill drill(int steadyMs, int giveUpMs) {
        return new LeaderDrill(
                new CanaryRecords(cluster, cluster, this::produce, cluster, clock),
                cluster,
                clock,
                steadyMs,
                giveUpMs);
    }

    @BeforeEach
    void register() {

        cluster.addBroker(2);
        cluster.addBroker(3);
        cluster.intercept(
                AlterPartitionReassignmentsRequestData.class,
                (_, onward) -> beforeNextWrite(onward));
        cluster.intercept(ElectLeadersRequestData.class, (_, onward) -> beforeNextWrite(onward));
    }

    /** The leader moves between two records, so that only the test's own faults fail a record. */
    private CompletableFuture<ApiMessage> beforeNextWrite(
            Supplier<CompletableFuture<ApiMessage>> request) {
        var response = new CompletableFuture<ApiMessage>();
        moves.add(() -> request.get().thenAccept(response::complete));
        return response;
    }

    private synchronized CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, ByteBuffer batch, ProduceAcks acks, int timeoutMs) {
        Supplier<CompletableFuture<?>> move = moves.poll();
        if (move != null) {
            lastWrite.thenCompose(_ -> move.get()).join();
        }
        var written = cluster.produce(partition, batch, acks, timeoutMs);
        lastWrite = written;
        return written;
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void eachTestMovesTheLeaderToTheNextReplica() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2, 3));

        assertThat(report(drill.run(operations)).toBroker()).isEqualTo(2);
        assertThat(leader()).isEqualTo(2);
        assertThat(report(drill.run(operations)).toBroker()).isEqualTo(3);
        assertThat(report(drill.run(operations)).toBroker()).isEqualTo(1);
        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void theReportHasTheTimeWithoutARecord() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2));
        var hasMoved = new AtomicBoolean();
        cluster.listen(image -> {
            if (leader() == 2 && hasMoved.compareAndSet(false, true)) {
                cluster.holdWrites();
                CompletableFuture.delayedExecutor(GAP_MS, TimeUnit.MILLISECONDS)
                        .execute(cluster::releaseWrites);
            }
        });

        DrillReport report = report(drill.run(operations));

        assertThat(report.fromBroker()).isEqualTo(1);
        assertThat(report.gapMs()).isGreaterThanOrEqualTo(GAP_MS - 10);
        assertThat(report.electedMs()).isLessThan(report.gapMs());
        assertThat(report.came()).isEqualTo(report.arrivalsMs().size()).isPositive();
        assertThat(report.arrivalsMs()).isSorted();
        assertThat(report.arrivalsMs().getFirst()).isNegative();
        assertThat(report.arrivalsMs().getLast()).isGreaterThan(GAP_MS - 10);
    }

    @Test
    void rejectedRecordsAreCountedAsFailed() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2));
        cluster.rejectNext(ErrorCode.NOT_LEADER_OR_FOLLOWER, ErrorCode.NETWORK_EXCEPTION);

        assertThat(report(drill.run(operations)).failed()).isEqualTo(2);
    }

    @Test
    void aRecordThatTimesOutIsFailedEvenIfItArrivesLater() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2));
        var hasMoved = new AtomicBoolean();
        cluster.listen(image -> {
            if (leader() == 2 && hasMoved.compareAndSet(false, true)) {
                cluster.holdWrites();
            }
        });
        var response = CompletableFuture.supplyAsync(() -> run(impatient));
        await().until(() -> cluster.heldWriteCount() >= 3);
        cluster.releaseWrites();

        DrillReport report = report(response.join());

        assertThat(report.failed()).isGreaterThanOrEqualTo(2);
        assertThat(report.arrivalsMs()).hasSize(report.came());
        assertThat(cluster.batches(new TopicPartition(CanaryTopic.NAME, 0)))
                .as("all were written in the end")
                .hasSize(report.came() + report.failed());
    }

    @Test
    void theLeaderStaysWhenNoRecordArrivesBeforeTheMove() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2));
        PartitionImage before = partition();
        cluster.holdWrites();

        CallResult<DrillReport> response = impatient.run(operations);

        assertThat(rejection(response)).isEqualTo(ErrorCode.LEADER_NOT_AVAILABLE);
        assertThat(rejected(response).message())
                .startsWith("none of %d records".formatted(cluster.heldWriteCount()))
                .contains(
                        "__canary-0",
                        " ms (leader 1, in-sync replicas [1, 2]): the leader was not moved");
        assertThat(partition()).isEqualTo(before);
        cluster.releaseWrites();
        await().until(() -> cluster.batches(new TopicPartition(CanaryTopic.NAME, 0)).size() > 0);
        assertThat(report(impatient.run(operations)).toBroker()).isEqualTo(2);
    }

    @Test
    void aReplicaThatCannotLeadIsSkipped() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2, 3));
        cluster.killBroker(2);

        assertThat(report(drill.run(operations)).toBroker()).isEqualTo(3);
    }

    @Test
    void aReplicaOnADrainedBrokerIsSkippedAndTheLeaderStaysWithoutAnother() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2, 3));
        drain(2);
        assertThat(report(drill.run(operations)).toBroker()).isEqualTo(3);
        drain(1);
        PartitionImage before = partition();

        assertThat(rejection(drill.run(operations)))
                .isEqualTo(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(partition()).isEqualTo(before);
    }

    @Test
    void aSingleReplicaCannotFailOver() throws Exception {
        assertThat(rejection(drill.run(operations)))
                .as("its topic is made on the way")
                .isEqualTo(ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE);
        assertThat(cluster.batches(new TopicPartition(CanaryTopic.NAME, 0))).isEmpty();
    }

    @Test
    void onlyOneTestRunsAtATime() throws Exception {
        cluster.addTopic(CanaryTopic.NAME, 1, List.of(1, 2));
        cluster.holdWrites();
        var first = CompletableFuture.supplyAsync(() -> run(drill));
        await().until(() -> cluster.heldWriteCount() == 1);

        assertThat(rejection(drill.run(operations))).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        cluster.releaseWrites();

        assertThat(report(first.join()).toBroker()).isEqualTo(2);
    }

    private CallResult<DrillReport> run(LeaderDrill drill) {
        try {
            return drill.run(operations);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private void drain(int broker) {
        cluster.apply(
                new ConfigChanged(
                        ConfigResource.broker(broker), BrokerConfigs.BROKER_DRAIN, "true"));
    }

    private int leader() {
        return partition().leader();
    }

    private PartitionImage partition() {
        return Objects.requireNonNull(cluster.image().partition(CanaryTopic.NAME, 0));
    }

    private static DrillReport report(CallResult<DrillReport> response) {
        if (response instanceof CallResult.Success<DrillReport> given) {
            return given.value();
        }
        throw new AssertionError(response);
    }

    private static ErrorCode rejection(CallResult<DrillReport> response) {
        return rejected(response).reason();
    }

    private static Rejection rejected(CallResult<DrillReport> response) {
        if (response instanceof CallResult.Failure<DrillReport> rejected) {
            return rejected.rejected();
        }
        throw new AssertionError(response);
    }
}

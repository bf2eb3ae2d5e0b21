package io.taffrail.gateway.idempotency;

import static io.taffrail.gateway.idempotency.Gateways.FIRST;
import static io.taffrail.gateway.idempotency.Gateways.ORDERS;
import static io.taffrail.gateway.idempotency.Gateways.key;
import static io.taffrail.gateway.idempotency.Gateways.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.MemoryTransactions.Committed;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Keyed writes to one partition, whose owner or leader fails between their steps. */
class ClaimedWritesTest {

    private static final TopicPartition KEYS = new TopicPartition(IdempotencyTopic.NAME, 0);

    private final Gateways gateways = new Gateways(new Random(1), 0);
    private Gateways.Gateway owner;

    @BeforeEach
    void start() {
        for (int partition = 0; partition < 3; partition++) {
            gateways.assign(partition, FIRST);
        }
        owner = gateways.start(FIRST);
        gateways.outcome(
                owner.writes.prepare().thenApply(_ -> CallResult.of(new Written(false, null))));
    }

    @AfterEach
    void stop() {
        gateways.close();
    }

    private CompletableFuture<CallResult<Written>> send(String key) {
        return owner.writes.write(key(key, "x"), order(key));
    }

    private Written write(String key) {
        return gateways.outcome(send(key))
                .fold(
                        written -> written,
                        why -> {
                            throw new AssertionError(why);
                        });
    }

    private ErrorCode failure(CompletableFuture<CallResult<Written>> response) {
        return gateways.outcome(response).fold(_ -> null, Rejection::reason);
    }

    private List<String> stored() {
        return gateways.transactions.committed(ORDERS).stream().map(Committed::key).toList();
    }

    /** Returns the delivery of its batch, whose claim is in the log. */
    private Runnable holdBatchOf(Runnable request) {
        List<Runnable> held = new ArrayList<>();
        gateways.held = held;
        request.run();
        gateways.time.runUntil(() -> !held.isEmpty());
        gateways.held = null;
        return held.getFirst();
    }

    private void restartAfter(long ms) {
        gateways.kill(FIRST);
        gateways.runFor(ms);
        owner = gateways.start(FIRST);
    }

    @Test
    void aKeyCostsOneCommitAndNoOffset() {
        assertThat(write("a").places().offset(0)).isZero();
        assertThat(write("b").places().offset(0)).isEqualTo(1);

        assertThat(gateways.written).containsExactly(KEYS, ORDERS, KEYS, ORDERS);
        assertThat(gateways.cluster.batches(ORDERS)).noneMatch(BatchHeader::isTransactional);
    }

    @Test
    void aKeyOutlivesAnOwnerThatDiesRightAfterItsResponse() {
        gateways.cluster.configure(ORDERS.topic(), "message.timestamp.type", "LogAppendTime");
        write("before");
        Written first = write("a");
        restartAfter(1_000);

        Written again = write("a");

        assertThat(again.isRepeated()).isTrue();
        assertThat(again.places().toBytes()).isEqualTo(first.places().toBytes());
        assertThat(gateways.cluster.endOffset(ORDERS)).isEqualTo(2);
    }

    @Test
    void aKeyOutlivesItsOwnerAndItsRecords() {
        write("a");
        gateways.cluster.deleteRecordsBefore(ORDERS, 1);
        restartAfter(1_000);

        assertThat(write("a").isRepeated()).isTrue();
    }

    @Test
    void aKeyOutlivesItsOwnerAndTheLeadersMemoryOfTheProducer() {
        write("before");
        Written first = write("a");
        gateways.cluster.amend(
                AppendIfResponse.class, _ -> AppendIfResponse.of(new AppendOutcome.Changed(2)));
        restartAfter(3_600_000);

        Written again = write("a");

        assertThat(again.isRepeated()).isTrue();
        assertThat(again.places().toBytes()).isEqualTo(first.places().toBytes());
    }

    @ParameterizedTest
    @CsvSource({"false, 1000", "true, 1000", "true, 3600000"})
    void aBatchThatArrivesAfterItsOwnersSuccessorIsRejected(boolean hasWritten, long outageMs) {
        if (hasWritten) {
            write("before");
        }
        Runnable late = holdBatchOf(() -> send("a"));
        restartAfter(outageMs);

        assertThat(write("a").isRepeated()).isFalse();
        late.run();

        assertThat(stored()).containsOnlyOnce("a");
    }

    @Test
    void aLostResponseIsNotReportedAsAFailure() {
        write("before");
        List<CompletableFuture<CallResult<Written>>> response = new ArrayList<>();
        Runnable batch = holdBatchOf(() -> response.add(send("a")));
        gateways.cluster.loseNextResponses(1);
        batch.run();

        assertThat(gateways.outcome(response.getFirst()).map(Written::isRepeated))
                .isEqualTo(CallResult.of(false));
        assertThat(stored()).containsExactly("before", "a");
    }

    @Test
    void aKeyIsNeitherUsedNorUnusedWhileItsPartitionIsUnavailable() {
        write("a");
        gateways.unwritable.add(ORDERS.topic());
        restartAfter(1_000);
        gateways.cluster.addTopic("other", 1);
        var other = AtomicWrite.of("other", List.of(order("b").records().getFirst().record()));

        assertThat(failure(owner.writes.write(key("a", "x"), other)))
                .isEqualTo(ErrorCode.DUPLICATE_RESOURCE);
        assertThat(failure(owner.writes.write(key("b", "x"), other))).isNull();

        gateways.unwritable.clear();
        assertThat(write("a").isRepeated()).isTrue();
    }

    @Test
    void aLeaderThatNeverRespondsDelaysOnlyItsOwnWrites() {
        List<CompletableFuture<CallResult<Written>>> stuck = new ArrayList<>();
        Runnable batch = holdBatchOf(() -> stuck.add(send("a")));
        gateways.cluster.addTopic("other", 1);
        var other = AtomicWrite.of("other", List.of(order("b").records().getFirst().record()));

        assertThat(failure(owner.writes.write(key("b", "x"), other))).isNull();
        assertThat(stuck.getFirst()).isNotDone();
        assertThat(failure(stuck.getFirst())).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);

        batch.run();
        assertThat(write("a").isRepeated()).isTrue();
        assertThat(stored()).containsExactly("a");
    }

    @Test
    void theClaimForADeletedTopicEnds() {
        holdBatchOf(() -> send("a"));
        gateways.kill(FIRST);
        gateways.cluster.result(() -> gateways.cluster.deleteTopic(ORDERS.topic()));
        gateways.cluster.addTopic(ORDERS.topic(), 1);
        owner = gateways.start(FIRST);

        assertThat(write("a").places().offset(0)).isZero();
    }

    @Test
    void anInvalidRecordFailsAloneAndDoesNotUseItsKey() {
        gateways.cluster.configure(ORDERS.topic(), "cleanup.policy", "compact");
        var keyless = new NewRecord(null, new byte[1], List.of(), 0, 5);
        var invalid =
                owner.writes.write(key("a", "y"), AtomicWrite.of(ORDERS.topic(), List.of(keyless)));
        var valid = send("b");

        assertThat(failure(invalid)).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(failure(valid)).isNull();
        assertThat(write("a").isRepeated()).isFalse();
        assertThat(stored()).containsExactly("b", "a");
    }

    @Test
    void aClaimThatArrivesLateEndsWithoutAnotherWrite() {
        write("before");
        gateways.runFor(100);
        var id = new ProducerIdentity(77, (short) 0);
        var positions = new RecordPositions(1);
        var entry =
                new KeyEntry(key("a", "x").key(), key("a", "x").fingerprint(), positions.toBytes());
        UUID topicId = gateways.cluster.image().topic(ORDERS.topic()).id();
        NewRecord claim =
                new Claim(id, ORDERS, topicId, gateways.time.nowMs(), List.of(entry)).record(0);
        var batch = new BatchWriter(Compression.NONE, 1 << 20);
        batch.append(claim.timestampMs(), claim.key(), claim.value(), List.of());
        gateways.cluster.result(
                () -> gateways.cluster.produce(KEYS, batch.build(), ProduceAcks.ALL, 1_000));
        long endOffset = gateways.cluster.endOffset(KEYS);

        gateways.runFor(61_000);

        assertThat(gateways.cluster.endOffset(KEYS))
                .as("with a tombstone")
                .isEqualTo(endOffset + 1);
    }

    @Test
    void noRecordIsWrittenWhileKeysCannotBeStored() {
        gateways.network.intercept(
                IdempotencyTopic.NAME,
                () ->
                        CompletableFuture.completedFuture(
                                CallResult.failure(ErrorCode.NOT_ENOUGH_REPLICAS, "too few")));

        assertThat(failure(send("a"))).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
        assertThat(stored()).isEmpty();
    }
}

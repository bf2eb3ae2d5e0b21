package io.taffrail.gateway.idempotency;

import static io.taffrail.gateway.idempotency.Gateways.FIRST;
import static io.taffrail.gateway.idempotency.Gateways.ORDERS;
import static io.taffrail.gateway.idempotency.Gateways.key;
import static io.taffrail.gateway.idempotency.Gateways.order;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryTransactions.Committed;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.protocol.wire.KeyedWrite;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

/** Idempotency keys without gateway failures or message loss. */
@ParameterizedClass(name = "single node: {0}, in transactions: {1}")
@CsvSource({"false, false", "false, true", "true, false", "true, true"})
class IdempotentWritesTest {

    private final Gateways gateways = new Gateways(new Random(1), 0);
    private final int keyPartitions;
    private final boolean isInTransactions;

    IdempotentWritesTest(boolean isSingleNode, boolean isInTransactions) {
        if (isInTransactions) {
            gateways.useLevelWithoutClaims();
        }
        this.isInTransactions = isInTransactions;
        keyPartitions = isSingleNode ? 1 : IdempotencyTopic.PARTITIONS;
        if (!isSingleNode) {
            gateways.addKeyPartitions();
        }
        for (int shard = 0; shard < 3; shard++) {
            gateways.assign(shard, FIRST);
        }
    }

    @AfterEach
    void stop() {
        gateways.close();
    }

    private Written written(CallResult<Written> response) {
        return switch (response) {
            case CallResult.Success<Written>(Written written) -> written;
            case CallResult.Failure<Written>(Rejection why) ->
                    throw new AssertionError("refused: " + why);
        };
    }

    private Rejection rejection(CallResult<Written> response) {
        return switch (response) {
            case CallResult.Success<Written> given -> throw new AssertionError("written: " + given);
            case CallResult.Failure<Written>(Rejection why) -> why;
        };
    }

    private CallResult<Written> write(Gateways.Gateway at, String key, String request) {
        return gateways.outcome(at.writes.write(key(key, request), order(key)));
    }

    @Test
    void aRetryGetsTheFirstResponseAtAnyGateway() {
        Gateways.Gateway one = gateways.start(FIRST);
        Gateways.Gateway other = gateways.start(FIRST + 1);

        Written first = written(write(one, "a", "x"));
        Written again = written(write(one, "a", "x"));
        Written elsewhere = written(write(other, "a", "x"));

        assertThat(first.isRepeated()).isFalse();
        assertThat(again.isRepeated()).isTrue();
        assertThat(elsewhere.isRepeated()).isTrue();
        assertThat(elsewhere.places().offset(0)).isEqualTo(first.places().offset(0));
        assertThat(elsewhere.places().timestampMs(0)).isEqualTo(first.places().timestampMs(0));
        assertThat(gateways.transactions.committed(ORDERS)).hasSize(1);
    }

    @Test
    void theNextOwnerLoadsItsPredecessorsKeys() {
        Gateways.Gateway one = gateways.start(FIRST);
        Written first = written(write(one, "a", "x"));
        gateways.kill(FIRST);
        Gateways.Gateway next = gateways.start(FIRST + 1);
        for (int shard = 0; shard < 3; shard++) {
            gateways.assign(shard, FIRST + 1);
        }

        Written again = written(write(next, "a", "x"));

        assertThat(again.isRepeated()).isTrue();
        assertThat(again.places().offset(0)).isEqualTo(first.places().offset(0));
    }

    @Test
    void aLookupWaitsUntilTheKeysAreReadAndWritesNothing() {
        written(write(gateways.start(FIRST), "a", "x"));
        gateways.kill(FIRST);
        Gateways.Gateway next = gateways.start(FIRST);
        var known = next.writes.find(key("a", "x"));
        var unused = next.writes.find(key("b", "x"));
        gateways.time.runUntil(() -> known.isDone() && unused.isDone());

        assertThat(known.join().map(Optional::isPresent)).isEqualTo(CallResult.of(true));
        assertThat(unused.join().map(Optional::isPresent)).isEqualTo(CallResult.of(false));
        assertThat(written(write(next, "b", "y")).isRepeated()).isFalse();
    }

    @Test
    void aKeyIsValidForOneRequestOnly() {
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "a", "x"));

        Rejection why = rejection(write(one, "a", "another body"));

        assertThat(why.reason()).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(gateways.transactions.committed(ORDERS)).hasSize(1);
    }

    @Test
    void aRequestWaitsForAConcurrentOneWithItsKeyAndGetsItsResponse() {
        Gateways.Gateway one = gateways.start(FIRST);
        var first = one.writes.write(key("a", "x"), order("a"));
        var second = one.writes.write(key("a", "x"), order("a"));

        boolean isRepeated = written(gateways.outcome(second)).isRepeated();

        assertThat(isRepeated).isTrue();
        assertThat(written(gateways.outcome(first)).isRepeated()).isFalse();
    }

    @Test
    void aRequestWaitsBrieflyForASlowOneAndThenGetsARetriableError() {
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "before", "x"));
        gateways.network.slowDown(isInTransactions ? 900 : 1_300);
        var first = one.writes.write(key("a", "x"), order("a"));

        Rejection why = rejection(write(one, "a", "x"));

        assertThat(why.reason()).isEqualTo(ErrorCode.DUPLICATE_RESOURCE);
        assertThat(first.isDone()).isFalse();
        assertThat(written(gateways.outcome(first)).isRepeated()).isFalse();
    }

    @Test
    void concurrentRequestsShareBatches() {
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "first", "x"));
        int before = gateways.cluster.batches(ORDERS).size();
        List<CompletableFuture<CallResult<Written>>> responses = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            responses.add(one.writes.write(key("k" + i, "x"), order("k" + i)));
        }
        responses.forEach(response -> written(gateways.outcome(response)));

        assertThat(gateways.transactions.committed(ORDERS)).hasSize(401);
        assertThat(gateways.cluster.batches(ORDERS).size() - before)
                .as("a batch and a marker for each partition of keys")
                .isLessThanOrEqualTo(2 * keyPartitions);
    }

    @Test
    @Tag("slow")
    void mostOfTheIndexLimitIsUsable() {
        gateways.keyBytesMax = 60_000;
        Gateways.Gateway one = gateways.start(FIRST);

        for (int i = 0; i < 60_000 / 50; i++) {
            assertThat(written(write(one, "k" + i, "x")).isRepeated()).isFalse();
        }
    }

    @Test
    void anExpiredKeyWritesAgain() {
        gateways.retentionMs = 10_000;
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "a", "x"));
        long later = gateways.time.nowMs() + 130_000;
        gateways.time.runUntil(() -> gateways.time.nowMs() >= later);

        assertThat(written(write(one, "a", "another body")).isRepeated()).isFalse();
        assertThat(gateways.transactions.committed(ORDERS))
                .extracting(Committed::key)
                .containsExactly("a", "a");
    }

    @Test
    void withoutARetentionLimitAKeyStays() {
        gateways.retentionMs = -1;
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "a", "x"));
        long later = gateways.time.nowMs() + 200_000;
        gateways.time.runUntil(() -> gateways.time.nowMs() >= later);

        assertThat(written(write(one, "a", "x")).isRepeated()).isTrue();
    }

    @Test
    void overlappingRequestsDoNotGrowTheTableAboveItsLimit() {
        gateways.keyBytesMax = IdempotencyTopic.PARTITIONS * 16 * 3 * 8;
        Gateways.Gateway one = gateways.start(FIRST);
        written(write(one, "first", "x"));
        List<CompletableFuture<CallResult<Written>>> responses = new ArrayList<>();
        for (int i = 0; i < 1_000; i++) {
            responses.add(one.writes.write(key("k" + i, "x"), order("k" + i)));
        }
        responses.forEach(gateways::outcome);

        assertThat(gateways.transactions.committed(ORDERS).size())
                .isBetween(2, IdempotencyTopic.PARTITIONS * 16);
    }

    @Test
    void aFullTableRejectsNewKeysAndReplaysExistingOnes() {
        gateways.keyBytesMax = IdempotencyTopic.PARTITIONS * 16 * 3 * 8;
        Gateways.Gateway one = gateways.start(FIRST);
        List<CallResult<Written>> responses = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            responses.add(write(one, "k" + i, "x"));
        }

        Rejection why = rejection(responses.getLast());

        assertThat(why.reason()).isEqualTo(ErrorCode.THROTTLING_QUOTA_EXCEEDED);
        assertThat(why.message()).contains("increase the gateway's heap");
        assertThat(written(write(one, "k0", "x")).isRepeated()).isTrue();
    }

    @Test
    void aWriteThatWaitsForRoomIsRejectedWhenItsPartitionMoves() {
        gateways.keyBytesMax = IdempotencyTopic.PARTITIONS * 16 * 3 * 8;
        Gateways.Gateway one = gateways.start(FIRST);
        for (int i = 0; i < 200; i++) {
            write(one, "k" + i, "x");
        }
        gateways.cluster.holdOffsets();
        IdempotencyKey key = key("new", "x");
        var waiting =
                one.shards.submit(
                        new KeyedWrite(
                                0, key.key(), key.fingerprint(), WriteCodec.toBytes(order("new"))));
        gateways.time.runUntil(() -> gateways.cluster.heldOffsetCount() > 0);

        for (int shard = 0; shard < 3; shard++) {
            gateways.assign(shard, FIRST + 1);
        }
        long later = gateways.time.nowMs() + 1_000;
        gateways.time.runUntil(() -> waiting.isDone() || gateways.time.nowMs() >= later);

        assertThat(waiting)
                .isCompletedWithValueMatching(response ->
                        response.fold(
                                _ -> false, why -> why.reason() == ErrorCode.NOT_COORDINATOR));
    }

    @Test
    void aFullTableEvictsTheOldestKeysButNoneOfTheLastHour() {
        gateways.keyBytesMax = IdempotencyTopic.PARTITIONS * 16 * 3 * 8;
        Gateways.Gateway one = gateways.start(FIRST);
        for (int i = 0; i < 200; i++) {
            write(one, "k" + i, "x");
        }
        long later = gateways.time.nowMs() + 3_700_000;
        gateways.time.runUntil(() -> gateways.time.nowMs() >= later);

        for (int i = 0; i < 20; i++) {
            assertThat(written(write(one, "new" + i, "x")).isRepeated()).isFalse();
        }
        assertThat(written(write(one, "new0", "x")).isRepeated()).isTrue();
    }

    @Test
    void withFilesNoKeyIsEvictedEarlyAndAFullDiskIsAnError() {
        boolean[] isFull = {false};
        gateways.keyBytesMax = 0;
        gateways.fileBytesMax = 1 << 20;
        gateways.files =
                bytes ->
                        isFull[0]
                                ? null
                                : new IndexSpace.Block(
                                        MemorySegment.ofArray(new long[(int) bytes / 8]), () -> {});
        Gateways.Gateway one = gateways.start(FIRST);
        for (int i = 0; i < 300; i++) {
            written(write(one, "k" + i, "x"));
        }
        isFull[0] = true;
        long later = gateways.time.nowMs() + 3_700_000;
        gateways.time.runUntil(() -> gateways.time.nowMs() >= later);
        CallResult<Written> last = null;
        for (int i = 0; i < 600; i++) {
            last = write(one, "new" + i, "x");
        }

        assertThat(rejection(last).message()).contains("free disk space");
        for (int i = 0; i < 300; i++) {
            assertThat(written(write(one, "k" + i, "x")).isRepeated()).isTrue();
        }
    }

    @Test
    void keysThatDoNotFitAfterARestartAreNotWrittenAgain() {
        Gateways.Gateway one = gateways.start(FIRST);
        for (int i = 0; i < 400; i++) {
            written(write(one, "k" + i, "x"));
        }
        gateways.kill(FIRST);
        gateways.keyBytesMax = IdempotencyTopic.PARTITIONS * 16 * 3 * 8;
        Gateways.Gateway small = gateways.start(FIRST);

        List<CallResult<Written>> retries = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            retries.add(write(small, "k" + i, "x"));
        }

        assertThat(rejection(retries.getLast()).message())
                .contains("cannot store another Idempotency-Key");
        assertThat(gateways.transactions.committed(ORDERS)).hasSize(400);
        assertThat(small.shards.keyBytes()).isLessThanOrEqualTo(gateways.keyBytesMax);
    }

    @Test
    void anUnwritableTopicDoesNotBlockOthers() {
        Gateways.Gateway one = gateways.start(FIRST);
        var lost = Gateways.order("a");
        var nowhere = AtomicWrite.of("nowhere", List.of(lost.records().getFirst().record()));
        var rejected = one.writes.write(key("lost", "x"), nowhere);

        written(write(one, "a", "x"));

        assertThat(rejection(gateways.outcome(rejected)).reason())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(gateways.cluster.endOffset(new TopicPartition(IdempotencyTopic.NAME, 0)))
                .isNotNegative();
    }

    @Test
    void aFullDiskIsTriedRarelyHoweverManyWritesWaitForIt() {
        var attempts = new AtomicInteger();
        gateways.network.intercept(
                "bad",
                () -> {
                    attempts.incrementAndGet();
                    return CompletableFuture.completedFuture(
                            CallResult.failure(ErrorCode.KAFKA_STORAGE_ERROR, "the disk is full"));
                });
        Gateways.Gateway one = gateways.start(FIRST);

        assertThat(rejection(gateways.outcome(writeToBad(one))).message())
                .contains("the disk is full");

        // Three transactions in five seconds, each with its own short retries.
        assertThat(attempts.get()).isLessThan(40);
    }

    @Test
    void aLeaderThatNeverRespondsDelaysOthersOnlyUntilItIsFenced() {
        gateways.network.intercept(
                "bad",
                () -> {
                    gateways.unwritable.add("bad");
                    return new CompletableFuture<>();
                });
        gateways.useLevelWithoutClaims();
        Gateways.Gateway one = gateways.start(FIRST);
        var stuck = writeToBad(one);
        gateways.time.runUntil(() -> !gateways.unwritable.isEmpty());

        for (int i = 0; i < 20; i++) {
            written(write(one, "k" + i, "x"));
        }
        assertThat(rejection(gateways.outcome(stuck)).reason())
                .isEqualTo(ErrorCode.LEADER_NOT_AVAILABLE);
    }

    @Test
    void aPartitionThatFailsBeforeItsMarkerDoesNotBlockTheNextTransaction() {
        gateways.useLevelWithoutClaims();
        Gateways.Gateway one = gateways.start(FIRST);
        for (int i = 0; i < 20; i++) {
            written(write(one, "before" + i, "x"));
        }
        gateways.network.intercept(
                "bad",
                () -> {
                    gateways.unwritable.add("bad");
                    gateways.network.block(gateways.network.lastWriter());
                    return CompletableFuture.completedFuture(CallResult.of(new Produced(0, -1)));
                });
        written(gateways.outcome(writeToBad(one)));
        String blocked = gateways.network.lastWriter();

        for (int i = 0; i < 20; i++) {
            written(write(one, "after" + i, "x"));
            assertThat(gateways.network.lastWriter()).isNotEqualTo(blocked);
        }
    }

    private CompletableFuture<CallResult<Written>> writeToBad(Gateways.Gateway gateway) {
        gateways.cluster.addTopic("bad", 1);
        var record = Gateways.order("a").records().getFirst().record();
        return gateway.writes.write(key("bad", "x"), AtomicWrite.of("bad", List.of(record)));
    }

    @Test
    void aBlockedTransactionalIdDoesNotStopItsKeys() {
        for (int partition = 0; partition < IdempotencyTopic.PARTITIONS; partition++) {
            gateways.network.block(IdempotencyTopic.transactionalId(partition));
        }
        Gateways.Gateway gateway = gateways.start(FIRST);

        for (int i = 0; i < 20; i++) {
            assertThat(written(write(gateway, "k" + i, "x")).isRepeated()).isFalse();
            assertThat(written(write(gateway, "k" + i, "x")).isRepeated()).isTrue();
        }
    }

    @Test
    void twoOwnersWithDifferentTransactionalIdsWriteAKeyOnce() {
        Gateways.Gateway former = gateways.start(FIRST);
        for (int i = 0; i < 20; i++) {
            written(write(former, "before" + i, "x"));
        }
        former.isCutOff = true;
        for (int partition = 0; partition < IdempotencyTopic.PARTITIONS; partition++) {
            gateways.network.block(IdempotencyTopic.transactionalId(partition));
        }
        Gateways.Gateway present = gateways.start(FIRST + 1);
        for (int shard = 0; shard < 3; shard++) {
            gateways.assign(shard, FIRST + 1);
        }
        gateways.time.runUntil(() -> present.image() == gateways.cluster.image());
        for (int i = 0; i < 20; i++) {
            written(write(present, "after" + i, "x"));
        }

        Written first = written(write(former, "a", "x"));
        Written second = written(write(present, "a", "x"));

        assertThat(second.isRepeated()).isTrue();
        assertThat(second.places().offset(0)).isEqualTo(first.places().offset(0));
        assertThat(gateways.transactions.committed(Gateways.ORDERS))
                .filteredOn(record -> record.key().equals("a"))
                .hasSize(1);
    }
}

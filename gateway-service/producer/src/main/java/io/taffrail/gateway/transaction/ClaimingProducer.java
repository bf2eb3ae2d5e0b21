package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs transactions that begin with a claim: records whose place in their partition decides whether
 * the others are written at all. One at a time. Confined to its event loop.
 */
public final class ClaimingProducer {

    /** Each partition that fails during a transaction blocks one id until it is available again. */
    private static final int SPARE_IDS = 7;

    /** A successor initializes only the main id, so a spare is used no longer than this. */
    private static final int SPARE_MS = 10_000;

    private final TransactionPorts ports;
    private final String mainId;
    private final TopicPartition claimed;
    private int spare;
    private long returnNs;
    private @Nullable ProducerIdentity identity;

    /** The records that are written first, and the decisions that depend on them. */
    public interface Claim {
        /** They must fit into one batch. */
        List<NewRecord> records();

        /** Reports once, with null if the other records may be written. */
        void check(long firstOffset, Consumer<@Nullable Rejection> onObjection);

        /** Why the transaction must not commit now that all records are written, or null. */
        @Nullable Rejection objection();
    }

    /**
     * A transaction that has not committed, or of which that is unknown.
     *
     * @param partition the one that rejected its records, or null
     * @param invalid the indexes of the write's records that it has named as the cause, if any
     */
    public record Failure(Rejection why, @Nullable TopicPartition partition, Set<Integer> invalid) {

        /** Whether the partition would reject the same records again. */
        public boolean isFinal() {
            return !TransactionPorts.isRetriable(why);
        }

        /** Whether the partition is the cause, rather than the transaction or its producer. */
        public boolean isOf(String topic) {
            return partition != null
                    && partition.topic().equals(topic)
                    && TransactionFailure.kind(why.reason())
                            != TransactionFailure.Kind.OF_TRANSACTION;
        }
    }

    public ClaimingProducer(TransactionPorts ports, String id, TopicPartition claimed) {
        this.ports = ports;
        this.mainId = id;
        this.claimed = claimed;
    }

    private String id() {
        return spare == 0 ? mainId : mainId + ":spare-" + spare;
    }

    public boolean isReady() {
        return identity != null;
    }

    /** Also aborts the open transaction of an earlier owner. Reports null if it has succeeded. */
    public void initialize(Consumer<@Nullable Rejection> onEnd) {
        ports.transactions()
                .begin(id(), ports.limits().transactionTimeoutMs())
                .thenAccept(response ->
                        ports.loop()
                                .execute(() ->
                                        response.accept(
                                                given -> {
                                                    identity = given;
                                                    onEnd.accept(null);
                                                },
                                                why -> {
                                                    if (why.reason()
                                                            == ErrorCode.CONCURRENT_TRANSACTIONS) {
                                                        useNextId();
                                                    }
                                                    onEnd.accept(why);
                                                })));
    }

    private void useNextId() {
        spare = (spare + 1) % (1 + SPARE_IDS);
        returnNs = ports.deadlineAfterMs(SPARE_MS);
    }

    /**
     * Requires {@link #isReady}.
     *
     * @param onEnd receives null if the transaction has committed
     */
    public void run(Claim claim, AtomicWrite write, Consumer<@Nullable Failure> onEnd) {
        ProducerIdentity producer = Objects.requireNonNull(identity);
        identity = null;
        var first = new PartitionRecords(claimed, producer, Integer.MAX_VALUE);
        claim.records().forEach(record -> first.add(record, 0, 0));
        first.finish();
        var last =
                new TransactionRun.Last() {
                    @Override
                    public @Nullable PartitionRecords records() {
                        return null;
                    }

                    @Override
                    public void confirm(Consumer<Boolean> mayCommit) {
                        throw new IllegalStateException(
                                "a claiming transaction has no last records");
                    }

                    @Override
                    public @Nullable Rejection objection() {
                        return claim.objection();
                    }
                };
        var work = new GatheredWrites(List.of(write), producer, ports.batchBytesMax());
        new TransactionRun(
                        ports,
                        id(),
                        producer,
                        work,
                        last,
                        ended -> onEnd.accept(settle(ended, work)))
                .startAfter(first, onObjection -> claim.check(first.firstOffset(), onObjection));
    }

    private @Nullable Failure settle(TransactionEnd ended, GatheredWrites work) {
        identity = ended.next();
        if (ended.result() == TransactionEnd.Result.BLOCKED) {
            useNextId();
        } else if (ended.result() == TransactionEnd.Result.COMMITTED
                && spare > 0
                && ports.hasPassed(returnNs)) {
            spare = 0;
            identity = null;
        }
        TransactionFailure failure = ended.failure();
        if (failure == null) {
            return null;
        }
        Set<Integer> invalid =
                work.partitions().stream()
                        .filter(part -> part.partition().equals(failure.partition()))
                        .map(PartitionRecords::invalid)
                        .findFirst()
                        .orElse(Set.of());
        return new Failure(failure.why(), failure.partition(), invalid);
    }
}

package io.taffrail.broker.storage.producer;

import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The producer state of a log, which ensures that an idempotent producer's records are written once
 * despite retries. Owned by the log's loop.
 *
 * <p>{@link #check} reads and {@link #update} writes. Updates can be rolled back until {@link
 * #commit}, because the write of their batch may still fail.
 */
public final class ProducerStates {

    /** The heap size of an entry with five batches, including its map entry. */
    static final int ENTRY_BYTES = 320;

    /**
     * Twice the longest default delivery timeout of Kafka's clients (librdkafka's five minutes).
     */
    static final long SHORTEST_EXPIRATION_MS = 600_000;

    /** A log with fewer producers evicts none. */
    private static final int SHED_FROM = 64;

    private final SharedPool memory;
    private int chargedEntries;
    private Map<Long, ProducerEntry> entries = new HashMap<>();
    private final ArrayDeque<Undo> undos = new ArrayDeque<>();
    private final UnstableTransactions transactions = new UnstableTransactions();

    /**
     * @param isEnd whether the update ended a transaction
     */
    private record Undo(long producerId, @Nullable ProducerEntry before, boolean isEnd) {}

    /** The result of {@link #check}. */
    public sealed interface Verdict {
        /** The batch is the next one of its producer. */
        record InOrder() implements Verdict {}

        /** The batch is already in the log, at these offsets. */
        record Duplicate(long firstOffset, long lastOffset) implements Verdict {}

        /**
         * The batch is in order and would be the first of a transaction in this partition, which
         * the coordinator must confirm first.
         */
        record BeginsTransaction() implements Verdict {}

        record Invalid(Rejection rejected) implements Verdict {}
    }

    private static final Verdict IN_ORDER = new Verdict.InOrder();
    private static final Verdict BEGINS = new Verdict.BeginsTransaction();

    public ProducerStates(SharedPool memory) {
        this.memory = memory;
    }

    /** Whether the broker has memory for the state of another producer. */
    public boolean hasRoom() {
        return !memory.isExhausted();
    }

    private void charge() {
        memory.add((long) (entries.size() - chargedEntries) * ENTRY_BYTES);
        chargedEntries = entries.size();
    }

    int size() {
        return entries.size();
    }

    public Collection<ProducerEntry> entries() {
        return entries.values();
    }

    public @Nullable ProducerEntry entryOf(long producerId) {
        return entries.get(producerId);
    }

    /** Checks a producer's batch. An unknown producer may start at any sequence. */
    public Verdict check(BatchHeader batch) {
        ProducerEntry entry = entries.get(batch.producerId());
        if (entry == null) {
            return batch.isTransactional() ? BEGINS : IN_ORDER;
        }
        short epoch = batch.producerEpoch();
        int firstSequence = batch.baseSequence();
        if (epoch < entry.epoch()) {
            return wrong(
                    ErrorCode.INVALID_PRODUCER_EPOCH,
                    "epoch "
                            + epoch
                            + " of producer "
                            + entry.producerId()
                            + " is older than "
                            + entry.epoch()
                            + ": a newer instance of this producer has taken over");
        }
        if (epoch > entry.epoch()) {
            return firstSequence == 0
                    ? inOrder(entry, batch)
                    : wrong(
                            ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                            "sequence "
                                    + firstSequence
                                    + " of producer "
                                    + entry.producerId()
                                    + " cannot be the first of the new epoch "
                                    + epoch
                                    + ": it must be 0");
        }
        if (batch.isTransactional() && entry.isOfEndedTransaction(firstSequence)) {
            // After an abort, librdkafka reuses the sequences of unacknowledged batches for other
            // records. This error makes it abort and get a new epoch; an order error is fatal.
            return wrong(
                    ErrorCode.UNKNOWN_PRODUCER_ID,
                    "sequence "
                            + firstSequence
                            + " of producer "
                            + entry.producerId()
                            + " belongs to a transaction that has ended: abort the current transaction, and repeat it in a new epoch or with a new producer");
        }
        int slot = entry.slotOf(firstSequence, batch.lastSequence());
        if (slot >= 0) {
            return new Verdict.Duplicate(entry.firstOffsets()[slot], entry.lastOffsets()[slot]);
        }

        return entry.isNext(firstSequence)
                ? inOrder(entry, batch)
                : wrong(
                        ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER,
                        "out-of-order sequence "
                                + firstSequence
                                + " of producer "
                                + entry.producerId()
                                + " in epoch "
                                + epoch
                                + ": it does not follow "
                                + entry.lastSequence());
    }

    private static Verdict inOrder(ProducerEntry entry, BatchHeader batch) {
        if (batch.isTransactional()) {
            return entry.isInTransaction(batch.producerEpoch()) ? IN_ORDER : BEGINS;
        }
        return entry.txnFirstOffset() < 0
                ? IN_ORDER
                : wrong(
                        ErrorCode.INVALID_TXN_STATE,
                        "producer "
                                + entry.producerId()
                                + " has had an open transaction in this partition since offset "
                                + entry.txnFirstOffset()
                                + ", but the batch is not part of it: commit or abort the transaction first");
    }

    private static Verdict wrong(ErrorCode reason, String message) {
        return new Verdict.Invalid(new Rejection(reason, message));
    }

    /**
     * Checks a marker from a transaction coordinator.
     *
     * @param isOfNextEpoch whether the marker carries the producer's next epoch, as in transaction
     *     version 2 (KIP-890)
     */
    public MarkerVerdict checkMarker(
            BatchHeader batch, TransactionMarker marker, boolean isOfNextEpoch) {
        ProducerEntry entry = entries.get(batch.producerId());
        if (entry == null) {
            return MarkerVerdict.NEEDED;
        }
        short epoch = batch.producerEpoch();
        boolean isEndedAlready = isOfNextEpoch && entry.txnFirstOffset() < 0;
        if (epoch < entry.epoch() && !isEndedAlready) {
            return MarkerVerdict.OF_OLD_EPOCH;
        }
        if (marker.coordinatorEpoch() < entry.coordinatorEpoch()) {
            return MarkerVerdict.OF_OLD_COORDINATOR;
        }
        return isOfNextEpoch && epoch <= entry.epoch() ? MarkerVerdict.DONE : MarkerVerdict.NEEDED;
    }

    /** The batch that a {@link TransactionMarker#FENCE} comes too late for, or null. */
    public Verdict.@Nullable Duplicate batchBefore(BatchHeader fence) {
        ProducerEntry entry = entries.get(fence.producerId());
        return entry == null
                        || entry.batchCount() == 0
                        || entry.epoch() + 1 != fence.producerEpoch()
                ? null
                : new Verdict.Duplicate(entry.firstOffsets()[0], entry.lastOffsets()[0]);
    }

    /** The result of {@link #checkMarker}. */
    public enum MarkerVerdict {
        NEEDED,
        /** The marker is already in the log. */
        DONE,
        OF_OLD_EPOCH,
        OF_OLD_COORDINATOR
    }

    /**
     * Applies a batch whose offsets have been assigned.
     *
     * @param marker the marker of a control batch; null for other batches
     * @param appendMs when it was appended, by this broker's clock
     * @return the transaction that it aborts, or null
     */
    public @Nullable AbortedTransaction update(
            BatchHeader batch, @Nullable TransactionMarker marker, long appendMs) {
        ProducerEntry before = entries.get(batch.producerId());
        if (batch.isControl()) {
            if (before == null && TransactionMarker.FENCE.equals(marker)) {
                undos.addLast(new Undo(batch.producerId(), null, false));
                put(ProducerEntry.empty(batch.producerId(), batch.producerEpoch(), appendMs));
            }
            // A marker of an unknown producer has no transaction to end here.
            return marker == null || before == null ? null : end(before, batch, marker, appendMs);
        }
        add(before, batch, batch.isTransactional(), appendMs);
        return null;
    }

    /** Applies a batch whose transaction, if it had one, is known to have ended. */
    public void updateEnded(BatchHeader batch, long appendMs) {
        add(entries.get(batch.producerId()), batch, false, appendMs);
    }

    /**
     * Replays a gap before the log start offset, which ends the open transactions. A repair cannot
     * fetch such batches, so the gap may have replaced a marker. A transaction that is still
     * running begins again with its next batch.
     */
    public void updateDeletedGap() {
        if (transactions.firstOpenOffset() >= 0) {
            entries.values().stream()
                    .filter(entry -> entry.txnFirstOffset() >= 0)
                    .toList()
                    .forEach(entry -> put(entry.ended()));
        }
    }

    private void add(
            @Nullable ProducerEntry before,
            BatchHeader batch,
            boolean isTransactional,
            long appendMs) {
        long producerId = batch.producerId();
        ProducerEntry base =
                before != null
                        ? before
                        : ProducerEntry.empty(producerId, batch.producerEpoch(), appendMs);
        undos.addLast(new Undo(producerId, before, false));
        put(
                base.with(
                        batch.producerEpoch(),
                        batch.baseSequence(),
                        batch.lastSequence(),
                        batch.baseOffset(),
                        batch.lastOffset(),
                        appendMs,
                        isTransactional));
    }

    /** Whether the control batch would abort a transaction that is open. */
    public boolean isAborted(BatchHeader batch, @Nullable TransactionMarker marker) {
        ProducerEntry entry = entries.get(batch.producerId());
        boolean isOpen = entry != null && entry.txnFirstOffset() >= 0;
        return isOpen && marker != null && !marker.isCommit();
    }

    private @Nullable AbortedTransaction end(
            ProducerEntry before, BatchHeader batch, TransactionMarker marker, long appendMs) {
        long firstOffset = before.txnFirstOffset();
        long markerOffset = batch.baseOffset();
        undos.addLast(new Undo(before.producerId(), before, firstOffset >= 0));
        put(before.withMarker(batch.producerEpoch(), marker.coordinatorEpoch(), appendMs));
        if (firstOffset < 0) {
            return null;
        }
        transactions.awaitReplication(firstOffset, markerOffset);
        long stillOpen = transactions.firstOpenOffset();
        return marker.isCommit()
                ? null
                : new AbortedTransaction(
                        before.producerId(),
                        firstOffset,
                        markerOffset,
                        stillOpen < 0 ? markerOffset + 1 : stillOpen);
    }

    /** Makes all updates since the last commit final. */
    public void commit() {
        undos.clear();
        shedIfFarAboveLimit();
    }

    /** Undoes all updates since the last commit. */
    public void rollBack() {
        while (!undos.isEmpty()) {
            Undo undo = undos.removeLast();
            if (undo.isEnd) {
                transactions.undoLastEnd();
            }
            if (undo.before == null) {
                ProducerEntry removed = entries.remove(undo.producerId);
                track(removed == null ? -1 : removed.txnFirstOffset(), -1, 0);
            } else {
                put(undo.before);
            }
        }
        charge();
    }

    public void put(ProducerEntry entry) {
        ProducerEntry before = entries.put(entry.producerId(), entry);
        charge();
        track(
                before == null ? -1 : before.txnFirstOffset(),
                entry.txnFirstOffset(),
                entry.lastAppendMs());
    }

    private void track(long openBefore, long openNow, long nowMs) {
        if (openBefore != openNow) {
            if (openBefore >= 0) {
                transactions.end(openBefore);
            }
            if (openNow >= 0) {
                transactions.begin(openNow, nowMs);
            }
        }
    }

    public void clear() {
        entries.clear();
        transactions.clear();
        undos.clear();
        charge();
    }

    /**
     * Removes producers that have been idle for too long and have no open transaction. When memory
     * is short, they are removed as soon as no retry can be expected.
     */
    public void expire(long nowMs, long expirationMs) {
        boolean isShort = memory.freeBytes() < memory.bytesMax() / 4;
        long idleMs = isShort ? Math.min(expirationMs, SHORTEST_EXPIRATION_MS) : expirationMs;
        forget(entry -> nowMs - entry.lastAppendMs() >= idleMs);
    }

    /**
     * A follower, or a log that is being replayed, cannot reject producers. It evicts the older
     * half instead of running out of memory at every start.
     */
    private void shedIfFarAboveLimit() {
        if (entries.size() >= SHED_FROM && memory.freeBytes() < -memory.bytesMax()) {
            long[] offsets =
                    entries.values().stream()
                            .mapToLong(ProducerEntry::lastOffset)
                            .sorted()
                            .toArray();
            long median = offsets[offsets.length / 2];
            forget(entry -> entry.lastOffset() < median);
        }
    }

    private void forget(Predicate<ProducerEntry> isOld) {
        if (entries.values().removeIf(entry -> entry.txnFirstOffset() < 0 && isOld.test(entry))) {
            // A HashMap never shrinks its table.
            entries = new HashMap<>(entries);
            charge();
        }
    }

    /** The transactions that block read_committed consumers. */
    public UnstableTransactions transactions() {
        return transactions;
    }

    /** A snapshot of the producers. */
    public List<ActiveProducer> describe() {
        var described = new ArrayList<ActiveProducer>(entries.size());
        for (ProducerEntry entry : entries.values()) {
            described.add(
                    new ActiveProducer(
                            entry.producerId(),
                            entry.epoch(),
                            entry.lastSequence(),
                            entry.lastAppendMs(),
                            entry.coordinatorEpoch(),
                            entry.txnFirstOffset()));
        }
        return described;
    }
}

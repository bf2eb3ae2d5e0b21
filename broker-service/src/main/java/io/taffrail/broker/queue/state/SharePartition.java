package io.taffrail.broker.queue.state;

import io.taffrail.broker.queue.state.Acknowledgement.Type;
import io.taffrail.broker.queue.state.Run.State;
import io.taffrail.broker.queue.state.Snapshot.Unfinished;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueuedRecord;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One group's progress in one partition. Records from the frontier on have not been examined.
 * Before it, only unfinished records use memory, so one slow record does not limit how far the
 * others advance.
 *
 * <p>Times are monotonic, except when a snapshot is created or restored.
 */
public final class SharePartition {

    /** No such offset. */
    public static final long NONE = -1;

    private static final String REJECTED = "the record was rejected by a consumer";
    private static final String EXHAUSTED = "the record reached the delivery count limit";

    private static final int READ_AHEAD_KEPT_MAX = 64;

    /** A delay of this length moves the later records of its key to a backlog. */
    private static final long LONG_DELAY_MS = 1_000;

    /** A backlog takes as much of a snapshot as this many records. */
    private static final int BACKLOG_WEIGHT = 2;

    /** A record whose dead letter must be written. */
    public record Archiving(long offset, int deliveries, String reason) {}

    private final Runs runs = new Runs();
    private final LastAttemptTurn turn = new LastAttemptTurn();
    private QueueSettings settings;
    private long frontier;

    /** No record at or after this offset has been delivered. */
    private long deliveredEnd;

    private Totals totals;
    private boolean hasChanged;

    /** Whether offsets were skipped since the last delivery. */
    private boolean hasSkipped;

    private boolean isTurnOfNewestRecords;
    private boolean isTurnOfNewestBacklog;

    /** Drops the state of offsets that the log lost in an unclean election. */
    public SharePartition(
            Snapshot stored,
            LeaderEpochs log,
            long logEndOffset,
            QueueSettings settings,
            long nowMs,
            long wallMs) {
        this.settings = settings;
        this.frontier = stored.validEnd(log, logEndOffset);
        for (Snapshot.KeyBacklog each : stored.backlogs()) {
            if (!settings.isOrdered()) {
                // Without keys, only repeating the other records skips none.
                frontier = Math.min(frontier, each.startOffset());
            } else if (each.startOffset() < frontier) {
                runs.backlogs.add(each.key(), each.startOffset(), each.records(), true);
            }
        }
        this.totals = stored.totals();
        long elapsedMs = Math.max(0, wallMs - stored.writtenMs());
        stored.unfinished().stream()
                .filter(each -> each.first() < frontier)
                .forEach(each -> restore(each, elapsedMs, nowMs));
        Run tail = runs.at(frontier - 1);
        this.deliveredEnd =
                tail != null && tail.state == State.AVAILABLE && tail.deliveries == 0
                        ? tail.first
                        : frontier;
    }

    private void restore(Unfinished stored, long elapsedMs, long nowMs) {
        long leftMs = stored.delayMs() - elapsedMs;
        State state =
                stored.isArchiving()
                        ? State.ARCHIVING
                        : leftMs > 0 ? State.DELAYED : State.AVAILABLE;
        Run run = newRun(stored.first(), Math.min(stored.last(), frontier - 1), state);
        run.restore(stored.deliveries(), nowMs + leftMs, stored.reason());
        run.isInOrder = stored.isInOrder() && settings.isOrdered();
        runs.add(run);
    }

    private Run newRun(long first, long last, State state) {
        var run = new Run(first, last, state);
        if (settings.isOrdered()) {
            run.markKeyUnknown();
        }
        return run;
    }

    /** Whether the persistent state has changed since the last call. */
    public boolean takeChange() {
        boolean result = hasChanged;
        hasChanged = false;
        return result;
    }

    public QueueSettings settings() {
        return settings;
    }

    /** The ordering setting must not change. */
    public void configure(QueueSettings now) {
        settings = now;
    }

    public long frontier() {
        return frontier;
    }

    public long startOffset() {
        return runs.startOffset(frontier);
    }

    /**
     * The record whose age shows how far the workers are behind. With backlogs, a key that fails is
     * an ordinary state, and does not count.
     */
    public long oldestOffset() {
        return !settings.hasKeyBacklogs()
                ? startOffset()
                : runs.ready.values().stream()
                        .filter(run -> !run.isLate)
                        .mapToLong(run -> run.first)
                        .findFirst()
                        .orElse(frontier);
    }

    public Totals totals() {
        return totals;
    }

    /** The number of unfinished records in memory, including the equivalent of the backlogs. */
    public int tracked() {
        return runs.records + BACKLOG_WEIGHT * runs.backlogs.size();
    }

    /** The length of the reasons that it keeps for dead letters. */
    public long reasonChars() {
        return runs.reasonChars;
    }

    public int ready() {
        return runs.readyRecords;
    }

    private int capacity() {
        return settings.locksMax() + settings.waitingMax();
    }

    public int room() {
        return Math.max(0, capacity() - tracked());
    }

    public boolean canAcquire() {
        return !settings.isPaused() && runs.acquiredRecords < settings.locksMax();
    }

    /** Advances the frontier over records, which become available. */
    public void admit(long endOffset) {
        Run run = newRun(frontier, endOffset - 1, State.AVAILABLE);
        run.isInOrder = settings.isOrdered();
        runs.add(run);
        frontier = endOffset;
    }

    /**
     * Moves the frontier back over ready records that were never delivered, to free their memory.
     */
    public void forgetReadAhead() {
        // After a load, no record of an ordered queue is ready until its key has been read.
        Long first =
                (runs.withUnknownKey.isEmpty() ? runs.ready : runs.withUnknownKey)
                        .ceilingKey(deliveredEnd);
        if (first != null && frontier - first > READ_AHEAD_KEPT_MAX && runs.backlogs.size() == 0) {
            runs.within(first, frontier - 1).reversed().forEach(runs::remove);
            frontier = first;
        }
    }

    /** Skips offsets that have nothing to deliver: markers, aborted records or gaps. */
    public void skip(long first, long last) {
        for (Run run : runs.within(first, last)) {
            if (run.state == State.AVAILABLE || run.state == State.DELAYED) {
                runs.remove(run);
                hasSkipped = true;
            } else if (run.isKeyUnknown) {
                runs.setKey(run, null);
            }
        }
        if (first <= frontier && frontier <= last) {
            frontier = last + 1;
            hasSkipped = true;
        }
    }

    /** Records that a member holds can still be acknowledged after retention has removed them. */
    public void onLogStart(long logStartOffset) {
        if (startOffset() < logStartOffset) {
            long formerFrontier = frontier;
            long before = runs.records - frontier;
            skip(0, logStartOffset - 1);
            long lost = before - (runs.records - frontier);
            for (Backlogs.Backlog each : runs.backlogs.startingIn(0, logStartOffset)) {
                long ofKey = each.recordsBefore(logStartOffset, formerFrontier);
                lost += ofKey;
                runs.backlogs.count(each, -ofKey);
                runs.backlogs.advance(each, logStartOffset, frontier);
            }
            totals = totals.plus(new Totals(0, 0, 0, lost));
            hasChanged |= lost > 0;
        }
    }

    /** With ordering per key, nothing may be acquired while this is not {@link #NONE}. */
    public long firstUnknownKey() {
        return runs.withUnknownKey.isEmpty() ? NONE : runs.withUnknownKey.firstKey();
    }

    public boolean isKeyUnknown(long offset) {
        Run run = runs.at(offset);
        return run != null && run.isKeyUnknown;
    }

    /** Call in offset order. Records without a key are not ordered. */
    public void setKey(long offset, @Nullable KeyHash key) {
        Run run = runs.within(offset, offset).getFirst();
        if (key != null && belongsInBacklog(run, key.high())) {
            runs.moveToBacklog(run, key.high());
        } else {
            runs.setKey(run, key == null ? null : key.high());
        }
    }

    private boolean belongsInBacklog(Run run, long key) {
        return run.state != State.ARCHIVING
                && (runs.backlogs.contains(key, run.first)
                        || (settings.hasKeyBacklogs() && run.isInOrder && !hasRoomFor(key)));
    }

    /** Many slow keys must not fill the queue either, so their records wait in half of it. */
    private boolean hasRoomFor(long key) {
        return runs.blockedRecords() - runs.unknownKeyRecords < capacity() / 2
                ? runs.hasRoomFor(key)
                : !runs.hasKey(key);
    }

    /** Whether a key has nothing to deliver until its backlog is read. */
    public boolean hasDueBacklog() {
        return !runs.backlogs.due.isEmpty() && runs.withUnknownKey.isEmpty();
    }

    /**
     * Begins at the oldest and the newest due backlog in turns. The first lets the backlogs merge,
     * and the second keeps a short one from waiting for a long one.
     *
     * @param affordable how many more records fit into memory
     */
    public BacklogPass beginBacklogPass(int affordable) {
        isTurnOfNewestBacklog = !isTurnOfNewestBacklog;
        // As for other skipped offsets, the next leader may not have compacted them.
        hasSkipped = true;
        // Half of the room stays free for the keys without a backlog.
        int spare = room() - capacity() / 2;
        return new BacklogPass(
                runs,
                isTurnOfNewestBacklog ? runs.backlogs.due.last() : runs.backlogs.due.first(),
                frontier,
                Math.min(spare, affordable / 2));
    }

    /** The ready records that must not keep the queue from reading new ones. */
    public int lateReady() {
        return settings.hasKeyBacklogs() ? runs.lateReadyRecords : 0;
    }

    /**
     * Where a delivery begins. Late records are the oldest, so every second delivery begins after
     * them, or the keys that recover would hold up all others.
     */
    public long deliveryStart() {
        isTurnOfNewestRecords = !isTurnOfNewestRecords && lateReady() > 0;
        long start = 0;
        int left = isTurnOfNewestRecords ? ready() - lateReady() : 0;
        for (var each = runs.ready.descendingMap().values().iterator(); left > 0; ) {
            Run run = each.next();
            start = run.first;
            left -= run.isLate ? 0 : run.size();
        }
        return start;
    }

    /**
     * Ends the delays of a key, and makes its records from an offset on unfinished. Their locks
     * end.
     *
     * @param offset {@link #NONE} for no record
     */
    public QueueResult rewindKey(long key, long offset) {
        boolean hasRecords = offset != NONE && offset < frontier;
        if (!settings.isOrdered()) {
            return QueueResult.failed(
                    ErrorCode.INVALID_REQUEST,
                    "the queue does not know its keys: set %s=key"
                            .formatted(ShareConfigs.ORDERING));
        }
        if (hasRecords && room() == 0 && runs.backlogs.of(key) == null) {
            return QueueResult.failed(ErrorCode.THROTTLING_QUOTA_EXCEEDED, fullMessage());
        }
        // A record whose key has not been read yet may be one of them.
        for (Run run :
                Stream.concat(runs.ofKey(key).stream(), runs.withUnknownKey.values().stream())
                        .toList()) {
            if (hasRecords
                    && !run.isKeyUnknown
                    && run.first >= offset
                    && run.state != State.ARCHIVING) {
                runs.moveToBacklog(run, key);
            } else if (run.state == State.DELAYED) {
                runs.set(run, State.AVAILABLE, 0);
            }
        }
        if (hasRecords) {
            runs.backlogs.add(key, offset, 0, !runs.hasKey(key));
        }
        hasChanged = true;
        return QueueResult.DONE;
    }

    /** Makes all records that wait for a retry available. */
    public QueueResult endDelays() {
        List<Run> delayed = runs.timers.stream().filter(run -> run.state == State.DELAYED).toList();
        delayed.forEach(run -> runs.set(run, State.AVAILABLE, 0));
        hasChanged |= !delayed.isEmpty();
        return delayed.isEmpty() ? QueueResult.UNCHANGED : QueueResult.DONE;
    }

    /**
     * Finishes the key's records before the frontier. Their locks end. It must be repeated if the
     * keys of some records have not been read yet.
     */
    public QueueResult dropKey(long key) {
        runs.ofKey(key).stream().filter(run -> run.state != State.ARCHIVING).forEach(runs::remove);
        if (runs.backlogs.of(key) instanceof Backlogs.Backlog backlog) {
            runs.backlogs.advance(backlog, frontier, frontier);
        }
        hasChanged = true;
        return runs.withUnknownKey.isEmpty()
                ? QueueResult.DONE
                : QueueResult.failed(
                        ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                        "the queue has not read the keys of its records since it was loaded");
    }

    /**
     * @param key the upper half of the record's key hash; null if it has no key
     */
    public QueuedRecord inspect(long offset, @Nullable Long key, long nowMs) {
        if (!(runs.at(offset) instanceof Run run)) {
            boolean isBlocked =
                    key != null
                            && (runs.backlogs.contains(key, offset)
                                    || (offset >= frontier && runs.hasKey(key)));
            return QueuedRecord.of(
                    isBlocked
                            ? QueuedRecord.State.BLOCKED
                            : offset < frontier
                                    ? QueuedRecord.State.FINISHED
                                    : QueuedRecord.State.READY);
        }
        return new QueuedRecord(
                switch (run.state) {
                    case AVAILABLE ->
                            run.previousOfKey == null
                                    ? QueuedRecord.State.READY
                                    : QueuedRecord.State.BLOCKED;
                    case DELAYED -> QueuedRecord.State.DELAYED;
                    case ACQUIRED -> QueuedRecord.State.IN_FLIGHT;
                    case ARCHIVING -> QueuedRecord.State.DEAD_LETTERING;
                },
                run.deliveries,
                run.state == State.DELAYED || run.state == State.ACQUIRED
                        ? Math.max(0, run.wakeMs - nowMs)
                        : 0,
                run.reason);
    }

    public long firstReady(Acquisition of, long fromOffset) {
        Run run = of.next(runs, settings.deliveryLimit(), fromOffset);
        return run == null ? NONE : run.first;
    }

    /** Whether the worker can receive records now. If not, it may be drained for a last attempt. */
    public boolean admits(WorkerLocks worker, long nowMs) {
        updateTurn(nowMs);
        return turn.admits(worker);
    }

    private void updateTurn(long nowMs) {
        var first = runs.ready.firstEntry();
        turn.update(
                first != null && first.getValue().isDueForLastAttempt(settings.deliveryLimit())
                        ? first.getKey()
                        : NONE,
                settings.lockMs(),
                nowMs);
    }

    /**
     * Applies all acknowledgements or none. As in Kafka, offsets before the start offset are
     * ignored.
     *
     * @param acknowledgements in ascending order, without overlap
     * @return the error, or null
     */
    public @Nullable Rejection acknowledge(
            String holder, List<Acknowledgement> acknowledgements, long nowMs) {
        long start = startOffset();
        for (Acknowledgement each : acknowledgements) {
            Rejection rejection = validate(holder, each, start);
            if (rejection != null) {
                return rejection;
            }
        }
        acknowledgements.stream()
                .filter(each -> each.last() >= start)
                .forEach(each -> applyToHeld(holder, each, nowMs));
        return null;
    }

    private @Nullable Rejection validate(
            String holder, Acknowledgement acknowledgement, long start) {
        if (acknowledgement.type() == Type.RENEW && !settings.allowsRenew()) {
            return new Rejection(
                    ErrorCode.INVALID_RECORD_STATE,
                    "this group does not allow renewals: set share.renew.acknowledge.enable=true");
        }
        long offset = Math.max(acknowledgement.first(), start);
        while (offset <= acknowledgement.last()) {
            Run run = runs.at(offset);
            if (run == null || !run.isHeldBy(holder)) {
                return Run.notHeld(offset);
            }
            offset = run.last + 1;
        }
        return null;
    }

    /** Settles one record by its receipt. Accepting or rejecting a finished record succeeds. */
    public QueueResult settle(String holder, Acknowledgement acknowledgement, long nowMs) {
        Run run = runs.at(acknowledgement.first());
        boolean isFinished =
                run == null
                        ? acknowledgement.first() >= 0 && acknowledgement.first() < frontier
                        : run.state == State.ARCHIVING;
        if (isFinished
                && (acknowledgement.type() == Type.ACCEPT
                        || acknowledgement.type() == Type.GAP
                        || acknowledgement.type() == Type.REJECT)) {
            return QueueResult.UNCHANGED;
        }
        Rejection rejection = validate(holder, acknowledgement, Long.MIN_VALUE);
        if (rejection != null) {
            return QueueResult.failed(rejection);
        }
        applyToHeld(holder, acknowledgement, nowMs);
        return QueueResult.DONE;
    }

    /** Applies the acknowledgement to the records in its range that the member holds. */
    public void applyToHeld(String holder, Acknowledgement acknowledgement, long nowMs) {
        for (Run run : runs.within(acknowledgement.first(), acknowledgement.last())) {
            if (run.isHeldBy(holder)) {
                apply(run, acknowledgement, nowMs);
            }
        }
    }

    private void apply(Run run, Acknowledgement acknowledgement, long nowMs) {
        hasChanged |= acknowledgement.type() != Type.RENEW && acknowledgement.type() != Type.RETURN;
        switch (acknowledgement.type()) {
            case GAP -> runs.remove(run);
            case ACCEPT -> finish(run, new Totals(run.size(), 0, 0, 0));
            case RELEASE -> {
                if (acknowledgement.reason() instanceof String reason) {
                    runs.setReason(run, reason);
                }
                release(run, acknowledgement.millis(), nowMs);
            }
            case REJECT ->
                    archive(run, Objects.requireNonNullElse(acknowledgement.reason(), REJECTED));
            case RENEW ->
                    runs.set(
                            run,
                            State.ACQUIRED,
                            nowMs
                                    + (acknowledgement.millis() < 0
                                            ? settings.lockMs()
                                            : acknowledgement.millis()));
            case RETURN -> {
                run.refundDelivery();
                hasChanged |= acknowledgement.millis() > 0;
                delay(run, acknowledgement.millis(), nowMs);
            }
        }
    }

    private void release(Run run, long delayMs, long nowMs) {
        hasChanged = true;
        if (isExhausted(run)) {
            archive(run, run.reason == null ? EXHAUSTED : EXHAUSTED + ": " + run.reason);
        } else {
            delay(
                    run,
                    delayMs < 0 ? settings.retryDelayMs(run.deliveries, run.first) : delayMs,
                    nowMs);
        }
    }

    private boolean isExhausted(Run run) {
        return run.deliveries >= settings.deliveryLimit();
    }

    private void delay(Run run, long delayMs, long nowMs) {
        run.release();
        runs.set(run, delayMs > 0 ? State.DELAYED : State.AVAILABLE, nowMs + delayMs);
        if (delayMs >= LONG_DELAY_MS && settings.hasKeyBacklogs() && run.key instanceof Long key) {
            runs.ofKey(key).stream()
                    .takeWhile(later -> later.isInOrder && later.state == State.AVAILABLE)
                    .forEach(later -> runs.moveToBacklog(later, key));
        }
    }

    private void archive(Run run, String reason) {
        if (settings.deadLetterTopic().isEmpty()) {
            finish(run, new Totals(0, 0, run.size(), 0));
        } else {
            run.release();
            runs.setReason(run, reason);
            runs.set(run, State.ARCHIVING, 0);
        }
    }

    private void finish(Run run, Totals outcome) {
        runs.remove(run);
        totals = totals.plus(outcome);
        hasChanged = true;
    }

    /**
     * Releases the records of a member whose session has ended. Its deliveries count as failed
     * attempts.
     */
    public void releaseAll(String holder, long nowMs) {
        runs.timers.stream()
                .filter(run -> run.isHeldBy(holder))
                .toList()
                .forEach(run -> release(run, -1, nowMs));
    }

    /**
     * Releases the records of a worker whose session has ended.
     *
     * @param type RELEASE or RETURN
     */
    public void releaseAll(WorkerLocks worker, Type type, long nowMs) {
        runs.timers.stream()
                .filter(run -> run.lock != null && run.lock.worker() == worker)
                .toList()
                .forEach(run -> apply(run, new Acknowledgement(run.first, run.last, type), nowMs));
    }

    /** Removes this state's locks from their workers' counts before it is discarded. */
    public void close() {
        runs.timers.forEach(Run::unlock);
        turn.clear();
    }

    /** Ends the locks and delays that are due. */
    public void expire(long nowMs) {
        while (nextWakeMs() <= nowMs) {
            Run run = runs.timers.first();
            if (run.lock != null) {
                run.lock.worker().onExpiry(run.lock);
            }
            if (run.state == State.ACQUIRED) {
                release(run, -1, nowMs);
            } else {
                runs.set(run, State.AVAILABLE, 0);
            }
        }
        updateTurn(nowMs);
    }

    /** Whether a worker is drained for a last attempt, which {@link #expire} ends in time. */
    public boolean isDrainingWorker() {
        return turn.isDraining();
    }

    public long nextWakeMs() {
        return runs.timers.isEmpty() ? Long.MAX_VALUE : runs.timers.first().wakeMs;
    }

    /**
     * @param isWritten false if the group no longer has a dead-letter topic
     */
    public void archived(long offset, boolean isWritten) {
        for (Run run : runs.within(offset, offset)) {
            if (run.state == State.ARCHIVING) {
                finish(run, new Totals(0, isWritten ? 1 : 0, isWritten ? 0 : 1, 0));
            }
        }
    }

    /** Ends the attempts of a record at an operator's request. It never discards one. */
    public QueueResult deadLetter(long offset) {
        if (settings.deadLetterTopic().isEmpty()) {
            return QueueResult.failed(
                    ErrorCode.INVALID_REQUEST,
                    "the record would be discarded: set %s first"
                            .formatted(ShareConfigs.DEAD_LETTER_TOPIC));
        }
        if (offset < 0 || offset >= frontier) {
            return QueueResult.failed(
                    ErrorCode.INVALID_REQUEST,
                    "the record at offset %d has not been tried: use an offset below %d"
                            .formatted(offset, frontier));
        }
        if (!(runs.at(offset) instanceof Run run) || run.state == State.ARCHIVING) {
            return QueueResult.UNCHANGED;
        }
        Run skipped = runs.within(offset, offset).getFirst();
        // A backlog that began at an earlier record of its key would deliver it again.
        runs.all.headMap(offset).values().stream()
                .filter(each ->
                        each.isKeyUnknown
                                || skipped.isKeyUnknown
                                || Objects.equals(each.key, skipped.key))
                .forEach(each -> each.isInOrder = false);
        archive(skipped, "the record was skipped by an operator");
        deliveredEnd = Math.max(deliveredEnd, offset + 1);
        hasChanged = true;
        return QueueResult.DONE;
    }

    /** Makes a finished record available again, with a delivery count of 0. */
    public QueueResult redrive(long offset, boolean hasMemory) {
        Run run = runs.at(offset);
        if (offset >= frontier || (run != null && run.state != State.ARCHIVING)) {
            return QueueResult.UNCHANGED;
        }
        if (run != null || room() == 0 || !hasMemory) {
            return QueueResult.failed(
                    ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                    run != null
                            ? "the dead letter of offset "
                                    + offset
                                    + " is still being written: retry"
                            : fullMessage());
        }
        runs.add(newRun(offset, offset, State.AVAILABLE));
        hasChanged = true;
        return QueueResult.DONE;
    }

    private String fullMessage() {
        return "the queue is full with %d unfinished records: retry when some are finished"
                .formatted(tracked());
    }

    public Snapshot snapshot(LeaderEpochs log, long nowMs, long wallMs) {
        var epochs = Snapshot.epochsBefore(frontier, log);
        return new Snapshot(
                wallMs,
                frontier,
                epochs,
                totals,
                runs.unfinished(nowMs, settings.hasKeyBacklogs()),
                runs.backlogs.stored());
    }

    public Acquisition begin(AcquireOptions options, int members) {
        return Acquisition.of(options, members, runs, settings);
    }

    public boolean acquire(Acquisition to, long first, long last, long nowMs) {
        boolean hasLocked = to.lock(runs, settings.deliveryLimit(), first, last, nowMs);
        if (hasLocked) {
            deliveredEnd = Math.max(deliveredEnd, to.ranges().getLast().last() + 1);
            // The next leader may not have compacted them, and would deliver them out of order.
            hasChanged |= hasSkipped && settings.isOrdered();
            hasSkipped = false;
        }
        return hasLocked;
    }

    public List<Archiving> archiving(int max) {
        return runs.archiving(max, REJECTED);
    }

    public QueueCounts counts(
            int epoch, long dueEnd, long end, long oldestMs, @Nullable String problem) {
        return runs.counts(totals, frontier, epoch, dueEnd, end, oldestMs, problem);
    }
}

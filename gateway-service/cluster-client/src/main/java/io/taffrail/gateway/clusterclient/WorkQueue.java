package io.taffrail.gateway.clusterclient;

import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.kernel.access.Access;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueuedRecord;
import io.taffrail.protocol.wire.WorkerSession;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A share group's queue on one topic, for one user. It is cheap to create, and uses the group's
 * settings. Thread-safe; no future completes exceptionally.
 */
public interface WorkQueue {

    /**
     * How much of the dead-letter topic a redrive reads at once, unless its first batch is larger.
     */
    int REDRIVE_BYTES_MAX = 4 << 20;

    /** Finds queues. */
    interface Directory {
        /** The queue need not exist yet. */
        WorkQueue of(String topic, String group, Access user);

        /** The queues that the user may describe; an error if any coordinator does not respond. */
        CompletableFuture<CallResult<List<Listed>>> list(Access user);
    }

    /**
     * @param hasMembers whether the group has Kafka members, in any topic
     */
    record Listed(String topic, String group, boolean hasMembers) {}

    /**
     * Creates the queue unless it exists. It starts at the earliest record, unless the group sets
     * share.auto.offset.reset.
     */
    CompletableFuture<CallResult<Done>> create();

    /** The first step of {@link #create}. It fails if the id belongs to another kind of group. */
    CompletableFuture<CallResult<Done>> register();

    /** Whether the group has state in partition 0, which is the first to be deleted. */
    CompletableFuture<CallResult<Boolean>> exists();

    /** Whether the group has started in any topic, so that its settings are in use. */
    CompletableFuture<CallResult<Boolean>> isGroupInUse();

    /**
     * Starts a worker. Nothing is sent until its first receive.
     *
     * @param limit the maximum number of unsettled records, or {@link WorkerSession#UNLIMITED}
     * @param onMissing called if some partition has no queue; creates it or returns an error
     */
    QueueSession open(int limit, Supplier<CallResult<Done>> onMissing);

    /** Starts a worker that has no limit, and creates the queue whenever it is missing. */
    default QueueSession open() {
        return open(WorkerSession.UNLIMITED, () -> create().join());
    }

    /**
     * Completes when it is the caller's turn to receive again, or after the timeout. Cancel it to
     * stop waiting.
     */
    CompletableFuture<?> awaitRecords(long waitMs);

    /**
     * Returns one result for each receipt, when it is replicated. Accepting or rejecting a finished
     * record succeeds with {@link QueueResult#isUnchanged}. A lost lock is INVALID_RECORD_STATE,
     * and a malformed receipt INVALID_REQUEST.
     *
     * @param action ACCEPT, RELEASE, RETURN, REJECT, RENEW or PASS
     * @param millis the delay of RELEASE and RETURN, the lock duration of RENEW, or {@link
     *     QueueCommand#BY_SETTING}
     */
    CompletableFuture<CallResult<List<QueueResult>>> settle(
            List<String> receipts, Action action, long millis, @Nullable String reason);

    /**
     * Moves an unfinished record to the dead letters without its receipt. False if it was finished.
     */
    CompletableFuture<CallResult<Boolean>> skip(int partition, long offset);

    /**
     * Makes the records from an offset on unfinished, in the partitions of the items.
     *
     * @param from with a key, only that key is affected; see {@link Action#REWIND}
     */
    CompletableFuture<CallResult<Done>> rewind(List<QueueCommand.Item> from);

    /** Finishes the records of these keys that wait; see {@link Action#DROP_KEY}. */
    CompletableFuture<CallResult<Done>> drop(List<QueueCommand.Item> keys);

    /**
     * @param record its position and key
     */
    CompletableFuture<CallResult<QueuedRecord>> inspect(QueueCommand.Item record);

    /** Delivers a finished record again. False if it was unfinished. */
    CompletableFuture<CallResult<Boolean>> resend(int partition, long offset);

    /**
     * One result for each partition. GROUP_ID_NOT_FOUND means that the group has not started there.
     */
    CompletableFuture<CallResult<List<QueueResult>>> counts();

    /**
     * An upper limit of the dead letters that have not been redriven. It reads none, so it also
     * counts the letters that other queues have written since the last redrive.
     *
     * @param written how many dead letters the queue has written
     */
    CompletableFuture<Long> waitingDeadLetters(long written);

    /** Delivers the records of up to that many dead letters again, to this group only. Blocks. */
    default CallResult<Redriven> redrive(int lettersMax) {
        return redrive(lettersMax, _ -> true);
    }

    /** As above, but the dead letters that are not selected keep waiting. */
    CallResult<Redriven> redrive(int lettersMax, Predicate<DeadLetter> isSelected);

    /** As a redrive, but the selected letters stop waiting without another delivery. */
    CallResult<Redriven> dismiss(int lettersMax, Predicate<DeadLetter> isSelected);

    /** Deletes the group's progress in the topic; NON_EMPTY_GROUP while it has Kafka members. */
    CompletableFuture<CallResult<Done>> delete();

    /**
     * @param examined dead letters that were read, including those of other queues
     * @param redriven or dismissed
     * @param deleted dead letters whose source record no longer exists
     * @param postponed dead letters that a later call must retry, for example because the queue is
     *     full
     * @param waiting dead letters of this queue that were read but not selected
     * @param remaining dead letters that are unread, postponed or waiting, including those of other
     *     queues; null if unknown
     */
    record Redriven(
            int examined,
            int redriven,
            List<Deleted> deleted,
            int postponed,
            List<DeadLetter> waiting,
            @Nullable Long remaining) {}

    /** The positions of a deleted record and of its dead letter. */
    record Deleted(int partition, long offset, int letterPartition, long letterOffset) {}
}

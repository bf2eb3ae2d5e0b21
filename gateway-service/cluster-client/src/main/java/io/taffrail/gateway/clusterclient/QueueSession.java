package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.HeldLocks;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.WorkerSession;
import java.util.concurrent.CompletableFuture;

/**
 * One worker's share sessions at the leaders of a queue. If this gateway loses its connection to a
 * leader, the worker's records there are released without spending an attempt. Calls block, and
 * must not overlap unless stated otherwise.
 */
public interface QueueSession {

    /**
     * Locks up to {@code recordsMax} of the records that are available now, at one leader.
     *
     * @param bytesMax can be exceeded by the first batch
     * @param lockMs or {@link QueueCommand#GROUP_DEFAULT}
     * @param roomBytes the memory reserved for a large batch; see {@link PartitionReader#withRoom}
     */
    CallResult<Received> receive(int recordsMax, int bytesMax, long lockMs, long roomBytes);

    /**
     * As above, but the records do not count towards the worker's limit. The caller settles those
     * that exceed it before it receives again.
     */
    CallResult<Received> receiveBeyondLimit(
            int recordsMax, int bytesMax, long lockMs, long roomBytes);

    /** Without memory for a large batch. */
    default CallResult<Received> receive(int recordsMax, int bytesMax, long lockMs) {
        return receive(recordsMax, bytesMax, lockMs, 0);
    }

    /** What the leaders last reported. */
    HeldLocks heldLocks();

    /** Updates {@link #heldLocks}, and keeps the connections from becoming idle. */
    void refresh();

    /** Records that the worker is active. Any thread. */
    void onCommand();

    /**
     * Does not block. The future never fails.
     *
     * @param step what happens to the unsettled records
     */
    CompletableFuture<?> close(WorkerSession.Step step);
}

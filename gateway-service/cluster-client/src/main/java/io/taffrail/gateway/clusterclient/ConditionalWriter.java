package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** Appends a batch only if a condition holds, which the partition leader checks. */
public interface ConditionalWriter {

    /**
     * Sends a batch to the current leader, and waits for all in-sync replicas.
     *
     * @param batch a complete batch in format 2, with exactly one record for a key condition; not
     *     modified
     * @param timeoutMs how long the leader may wait for its followers
     */
    CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs);
}

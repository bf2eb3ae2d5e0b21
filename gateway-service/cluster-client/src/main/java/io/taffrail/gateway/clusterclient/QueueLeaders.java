package io.taffrail.gateway.clusterclient;

import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends queue commands to partition leaders, and retries transient errors for a few seconds. */
@FunctionalInterface
public interface QueueLeaders {

    /** One result for each item, in order. The future never fails. It checks no permissions. */
    CompletableFuture<List<QueueResult>> send(QueueCommand command);
}

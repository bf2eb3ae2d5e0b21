package io.taffrail.gateway.queue;

import io.taffrail.gateway.clusterclient.AuthorizedClients;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.consume.OpenStreams;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.runtime.Clock;

/**
 * The services that the queue APIs use.
 *
 * @param directory an error if this gateway cannot serve queues
 * @param streams stops waiting workers when the gateway shuts down
 */
public record QueueServices(
        CallResult<WorkQueue.Directory> directory,
        ClusterMetadata metadata,
        AuthorizedClients cluster,
        KnownSchemas schemas,
        RequestMemory memory,
        OpenStreams streams,
        Clock clock) {

    /** The monotonic time. */
    public long monotonicMs() {
        return clock.stopwatchMs();
    }
}

package io.taffrail.protocol.link;

import io.taffrail.kernel.config.SessionTimeout;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.protocol.client.NodeAddress;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A node's identity and the addresses of its controllers.
 *
 * @param controllers all controllers, among which the active one is found
 * @param nodeId below 1000 for brokers, from 1000 for gateways
 * @param incarnationId new for each start of the process
 * @param endpoints the advertised endpoints; read at registration, because a port may not be known
 *     earlier
 * @param rack null if racks are not used
 * @param heartbeatMs the heartbeat interval
 * @param retryMs the duration of one round of all controllers while none is the leader
 */
public record LinkConfig(
        List<NodeAddress> controllers,
        int nodeId,
        UUID incarnationId,
        Supplier<List<Endpoint>> endpoints,
        @Nullable String rack,
        long heartbeatMs,
        long retryMs) {

    private static final int HEARTBEATS_PER_SESSION = 4;

    /**
     * Ensures several heartbeats per session, however short the controllers' session timeout is.
     */
    long heartbeatMs(MetadataImage image) {
        return Math.min(heartbeatMs, SessionTimeout.ms(image) / HEARTBEATS_PER_SESSION);
    }
}

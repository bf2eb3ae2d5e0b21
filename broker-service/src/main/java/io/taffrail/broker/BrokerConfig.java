package io.taffrail.broker;

import io.taffrail.kernel.config.NodeFacts;
import io.taffrail.kernel.config.SettingsReview;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.server.AdditionalListener;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The broker's startup configuration, resolved once and then immutable.
 *
 * @param nodeId from 0 to 999
 * @param host the address to listen on
 * @param port the port to listen on; 0 selects a free port
 * @param advertisedHost the host that clients connect to
 * @param advertisedPort the port that clients connect to; 0 for the bound port
 * @param additionalListeners additional listeners, for clients that reach the broker under another
 *     name
 * @param rack the broker's rack, for replica placement; null if none
 * @param logDirectories one per disk
 * @param controllers the addresses of all controllers
 * @param loops the number of event loops that run the partitions
 * @param properties Kafka's broker settings, such as {@code num.partitions}
 * @param maintenanceMs the interval of log maintenance: deferred syncs, file deletion and
 *     checkpoints
 * @param diskFreeBytesMin the free space below which producers are rejected; -1 for the default
 * @param pieceBytes the bytes of a busy log that are synced at a time
 * @param acceptedLosses the tokens of the startup checks that the operator overrides
 */
public record BrokerConfig(
        int nodeId,
        String host,
        int port,
        String advertisedHost,
        int advertisedPort,
        List<AdditionalListener> additionalListeners,
        @Nullable String rack,
        List<Path> logDirectories,
        List<NodeAddress> controllers,
        int loops,
        Map<String, String> properties,
        long maintenanceMs,
        long diskFreeBytesMin,
        int pieceBytes,
        Set<String> acceptedLosses) {

    private static final int GATEWAY_IDS_FROM = 1000;
    private static final int PIECE_BYTES_MIN = 512;
    private static final int PIECE_BYTES_MAX = 16 << 20;

    public BrokerConfig {
        if (nodeId < 0 || nodeId >= GATEWAY_IDS_FROM) {
            throw new IllegalArgumentException(
                    "node id " + nodeId + " is outside the broker range 0 to 999");
        }
        AdditionalListener.requireReachable("broker " + nodeId, advertisedHost);
        SettingsReview.require(properties);
        additionalListeners = List.copyOf(additionalListeners);
        if (logDirectories.isEmpty()) {
            throw new IllegalArgumentException("no log directory is configured: set at least one");
        }
        if (diskFreeBytesMin < -1) {
            throw new IllegalArgumentException(
                    "taffrail.broker.disk-free-bytes-min is "
                            + diskFreeBytesMin
                            + ": use 0 or more, or -1 for the default");
        }
        if (pieceBytes < PIECE_BYTES_MIN || pieceBytes > PIECE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "taffrail.broker.piece-bytes is %d: use %d to %d"
                            .formatted(pieceBytes, PIECE_BYTES_MIN, PIECE_BYTES_MAX));
        }
        if (loops < 1) {
            throw new IllegalArgumentException("loops is " + loops + ": use at least 1");
        }
    }

    /**
     * The properties that the broker reports about itself.
     *
     * @param endpoints the advertised endpoints; empty before the broker listens
     */
    NodeFacts facts(List<Endpoint> endpoints) {
        var listeners = new ArrayList<String>();
        listeners.add(Endpoint.KAFKA + "://" + host + ":" + port);
        for (AdditionalListener additional : additionalListeners) {
            listeners.add(additional.name() + "://" + additional.host() + ":" + additional.port());
        }
        return new NodeFacts(
                nodeId,
                "broker",
                rack,
                listeners,
                endpoints.stream().map(Endpoint::toString).toList(),
                logDirectories.stream().map(Path::toString).toList());
    }
}

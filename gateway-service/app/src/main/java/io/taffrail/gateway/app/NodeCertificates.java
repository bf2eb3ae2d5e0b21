package io.taffrail.gateway.app;

import io.taffrail.gateway.alerts.CertificateAlerts;
import io.taffrail.gateway.alerts.Observation;
import io.taffrail.gateway.clusterclient.kafka.LinkedCluster;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.client.NodeAddress;
import io.taffrail.protocol.security.CertificateExpiry;
import io.taffrail.protocol.security.NodeSecurity;
import io.taffrail.protocol.security.PeerSecurity;
import io.taffrail.protocol.security.ServedCertificates;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the certificates of this process's listeners, and those that the other nodes present to
 * it. A node that does not respond keeps its last known certificate. One thread at a time.
 */
final class NodeCertificates {

    private static final Logger LOG = LoggerFactory.getLogger(NodeCertificates.class);
    private static final long PROBE_INTERVAL_NS = TimeUnit.MINUTES.toNanos(1);
    private static final int PROBE_TIMEOUT_MS = 10_000;

    /** Slower results appear in a later observation. */
    private static final int WAIT_MS = 1_000;

    private final int nodeId;
    private final ServedCertificates served;
    private final LinkedCluster cluster;
    private final PeerSecurity peers;
    private final PeerSecurity controllers;
    private final Clock clock;
    private final Map<NodeAddress, CertificateExpiry> known = new ConcurrentHashMap<>();
    private final Map<NodeAddress, Long> probedNs = new HashMap<>();

    NodeCertificates(
            int nodeId,
            ServedCertificates served,
            LinkedCluster cluster,
            NodeSecurity security,
            Clock clock) {
        this.nodeId = nodeId;
        this.served = served;
        this.cluster = cluster;
        this.peers = security.ofPeers();
        this.controllers = security.ofControllers();
        this.clock = clock;
    }

    Observation observe() {
        Map<NodeAddress, PeerSecurity> nodes = encryptedNodes();
        known.keySet().retainAll(nodes.keySet());
        probedNs.keySet().retainAll(nodes.keySet());
        CompletableFuture.allOf(
                        nodes.entrySet().stream()
                                .map(node -> probeIfDue(node.getKey(), node.getValue()))
                                .toArray(CompletableFuture[]::new))
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
        Map<String, CertificateExpiry> all = new HashMap<>();
        known.forEach((address, expiry) -> all.put(address.toString(), expiry));
        served.expiries()
                .forEach((listener, expiry) ->
                        all.put("listener " + listener + " of gateway " + nodeId, expiry));
        return CertificateAlerts.of(all, known.keySet().containsAll(nodes.keySet()), clock.nowMs());
    }

    private Map<NodeAddress, PeerSecurity> encryptedNodes() {
        Map<NodeAddress, PeerSecurity> nodes = new HashMap<>();
        for (NodeImage node : cluster.image().nodes()) {
            for (Endpoint endpoint : node.endpoints()) {
                if (!node.fenced() && endpoint.listener().equals(Endpoint.KAFKA)) {
                    nodes.put(new NodeAddress(endpoint.host(), endpoint.port()), peers);
                }
            }
        }
        cluster.controllers().forEach(address -> nodes.put(address, controllers));
        nodes.values().removeIf(security -> !security.isEncrypted());
        return nodes;
    }

    private CompletableFuture<Void> probeIfDue(NodeAddress address, PeerSecurity security) {
        long nowNs = clock.nanoTime();
        Long lastNs = probedNs.get(address);
        if (lastNs != null && nowNs - lastNs < PROBE_INTERVAL_NS) {
            return CompletableFuture.completedFuture(null);
        }
        probedNs.put(address, nowNs);
        return CompletableFuture.runAsync(
                () -> {
                    try {
                        security.probe(address.host(), address.port(), PROBE_TIMEOUT_MS)
                                .ifPresent(expiry -> known.put(address, expiry));
                    } catch (IOException | RuntimeException e) {
                        LOG.debug("the certificate of {} cannot be read", address, e);
                    }
                },
                Thread::startVirtualThread);
    }
}

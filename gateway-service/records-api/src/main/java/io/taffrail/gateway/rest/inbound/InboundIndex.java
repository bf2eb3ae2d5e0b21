package io.taffrail.gateway.rest.inbound;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.inbound.EndpointHealth;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.RecentResults;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.protocol.wire.GatewayNoticesResponse.Notice;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds an endpoint by its URL, together with what this gateway keeps about it. Thread-safe. */
public final class InboundIndex {

    /** The results, the health and the share outlive changes of the definition. */
    record Entry(
            InboundEndpoint endpoint,
            InboundConfig config,
            RecentResults results,
            EndpointHealth health,
            StrangerLimits.Share share) {}

    private record Snapshot(
            Map<InboundEndpoint.Id, InboundEndpoint> source, Map<String, Entry> byPath) {}

    private final ClusterMetadata metadata;
    private final StrangerLimits limits;
    private volatile Snapshot snapshot = new Snapshot(Map.of(), Map.of());

    public InboundIndex(ClusterMetadata metadata, StrangerLimits limits) {
        this.metadata = metadata;
        this.limits = limits;
    }

    /**
     * @throws ProblemException 503 until the gateway has the metadata
     */
    @SuppressWarnings("ReferenceEquality") // The image shares its map until an endpoint changes.
    @Nullable Entry find(String path) {
        Snapshot known = snapshot;
        boolean isCurrent = known.source() == orProblem(metadata.known()).access().inbound();
        return (isCurrent ? known : refresh()).byPath().get(path);
    }

    /**
     * Notes the active secrets, so that a later change is recognized even without a request in
     * between.
     */
    public void follow(long nowMs) {
        refresh()
                .byPath()
                .values()
                .forEach(entry ->
                        entry.health()
                                .follow(
                                        WebhookSecrets.active(entry.endpoint().secrets(), nowMs),
                                        nowMs));
    }

    public List<Notice> notices(long nowMs) {
        follow(nowMs);
        return snapshot.byPath().values().stream()
                .flatMap(entry -> entry.health().notices(entry.endpoint().id(), nowMs).stream())
                .toList();
    }

    private synchronized Snapshot refresh() {
        Map<InboundEndpoint.Id, InboundEndpoint> endpoints = metadata.image().access().inbound();
        Map<String, Entry> byPath = new HashMap<>();
        for (InboundEndpoint endpoint : endpoints.values()) {
            byPath.put(endpoint.path(), entry(endpoint, snapshot.byPath().get(endpoint.path())));
        }
        var current = new Snapshot(endpoints, byPath);
        snapshot = current;
        return current;
    }

    private Entry entry(InboundEndpoint endpoint, @Nullable Entry before) {
        if (before != null && before.endpoint().equals(endpoint)) {
            return before;
        }
        InboundConfig config = InboundConfig.parse(endpoint.settings());
        return before == null
                ? new Entry(
                        endpoint,
                        config,
                        new RecentResults(),
                        new EndpointHealth(),
                        limits.newShare())
                : new Entry(endpoint, config, before.results(), before.health(), before.share());
    }
}

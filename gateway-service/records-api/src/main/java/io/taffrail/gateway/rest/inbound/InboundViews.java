package io.taffrail.gateway.rest.inbound;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.inbound.InboundResult;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.rest.peer.PathSegment;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.TokenGroups;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Describes inbound endpoints and their recent results as JSON, without secrets. */
final class InboundViews {

    private final InboundServices services;
    private final InboundIndex index;
    private final PeerClient peers;

    InboundViews(InboundServices services, InboundIndex index, PeerClient peers) {
        this.services = services;
        this.index = index;
        this.peers = peers;
    }

    Map<String, @Nullable Object> describe(HttpCall call, InboundEndpoint endpoint) {
        InboundConfig config = InboundConfig.parse(endpoint.settings());
        int secrets = services.activeSecrets(endpoint).size();
        String problem =
                secrets == 0
                        ? "the endpoint has no secret yet: give the URL to the sender, then run `taffrail inbound set %s %s --secret-file FILE` with the secret that it shows"
                                .formatted(endpoint.id().topic(), endpoint.id().name())
                        : services.obstacle(endpoint, services.creator(endpoint));
        var defaults = new SenderDefaults(services);
        long windowMs = config.recognizesRetries() ? defaults.keysKeptMs() : 0;
        Map<String, @Nullable Object> json = new LinkedHashMap<>();
        json.put("topic", endpoint.id().topic());
        json.put("name", endpoint.id().name());
        json.put("url", ClientAddress.base(call.request()) + endpoint.path());
        json.put("path", endpoint.path());
        json.putAll(config.settings());
        json.keySet().removeAll(InboundConfig.OF_ROWS);
        json.put(InboundConfig.KEEP_HEADERS, config.keptHeaders());
        json.put(InboundConfig.RATE_MAX, config.rateMax());
        json.put(InboundEndpoint.PAUSED, endpoint.isPaused());
        json.put("creator", endpoint.creator().caller().principal().toString());
        json.put("secret_count", secrets);
        json.put("state", problem == null ? "active" : "blocked");
        json.put("problem", problem);
        json.put("retry_window_ms", windowMs);
        String ofGroups =
                TokenGroups.warning(
                        endpoint.creator().caller(),
                        services.metadata().image().access(),
                        "save the endpoint again");
        json.put(
                "warning",
                ofGroups != null ? ofGroups : defaults.warning(endpoint.id().topic(), config));
        return json;
    }

    /** For the only response that shows a secret. */
    Map<String, @Nullable Object> withSecret(HttpCall call, InboundEndpoint endpoint) {
        Map<String, @Nullable Object> json = describe(call, endpoint);
        String secret = endpoint.secrets().getFirst().text();
        json.put("secret", secret);
        if (InboundConfig.parse(endpoint.settings()).hasSecretInUrl()) {
            json.put("url", json.get("url") + "?access_token=" + secret);
        }
        return json;
    }

    /** Any gateway may have received a request, so each is queried. */
    Map<String, Object> results(HttpCall call, InboundEndpoint endpoint)
            throws InterruptedException {
        InboundIndex.Entry entry = index.find(endpoint.path());
        List<JsonNode> results = new ArrayList<>();
        Map<String, Long> counts = new TreeMap<>();
        if (entry != null) {
            entry.results()
                    .counts()
                    .forEach((outcome, count) -> counts.put(outcome.label(), count));
            entry.results().all().forEach(each -> results.add(json(each)));
        }
        List<Integer> silent = new ArrayList<>();
        for (NodeImage gateway : services.metadata().image().gateways()) {
            if (peers.isPeer(gateway)
                    && !PeerClient.isForwarded(call)
                    && !addResultsAt(gateway, call, endpoint.id(), results, counts)) {
                silent.add(gateway.id());
            }
        }
        results.sort(
                Comparator.comparing((JsonNode each) -> Instant.parse(each.path("time").asString()))
                        .reversed());
        return Map.of("results", results, "counts", counts, "silent_gateways", silent);
    }

    private boolean addResultsAt(
            NodeImage peer,
            HttpCall call,
            InboundEndpoint.Id id,
            List<JsonNode> results,
            Map<String, Long> counts)
            throws InterruptedException {
        String target =
                "/topics/%s/inbound/%s/results"
                        .formatted(PathSegment.of(id.topic()), PathSegment.of(id.name()));
        try {
            HttpResponse<byte[]> response =
                    peers.send(
                            peer,
                            peers.request(call, peer, target, PeerClient.CONNECT).build(),
                            BodyHandlers.ofByteArray());
            if (response.statusCode() != 200) {
                return false;
            }
            JsonNode body = JsonMapper.shared().readTree(response.body());
            body.path("results").forEach(results::add);
            body.path("counts")
                    .forEachEntry(
                            (outcome, count) -> counts.merge(outcome, count.asLong(), Long::sum));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private JsonNode json(InboundResult result) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("time", Instant.ofEpochMilli(result.timeMs()).toString())
                .put("outcome", result.outcome().label())
                .put("status", result.status())
                .put("event_type", result.eventType())
                .put("delivery_id", result.deliveryId())
                .put("partition", result.partition())
                .put("offset", result.offset())
                .put("reason", result.reason())
                .put("address", result.address())
                .put("gateway", services.nodeId());
    }
}

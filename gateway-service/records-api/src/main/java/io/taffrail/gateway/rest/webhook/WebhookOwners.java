package io.taffrail.gateway.rest.webhook;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.rest.peer.PathSegment;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.webhook.FailingRecords;
import io.taffrail.gateway.webhook.Outlet;
import io.taffrail.gateway.webhook.Targets;
import io.taffrail.gateway.webhook.WebhookStatus;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Queries the gateways that deliver webhooks, because only they know the webhooks' states and
 * attempts.
 */
final class WebhookOwners {

    private static final String UNKNOWN = "unknown";

    record Status(
            String state,
            @Nullable String problem,
            @Nullable JsonNode failingRecord,
            @Nullable JsonNode targetCounts) {

        Status(String state, @Nullable String problem) {
            this(state, problem, null, null);
        }
    }

    private final WebhookWorkers workers;
    private final PeerClient peers;

    WebhookOwners(WebhookWorkers workers, PeerClient peers) {
        this.workers = workers;
        this.peers = peers;
    }

    /** Null if this gateway must respond itself. */
    private @Nullable NodeImage peerOf(HttpCall call, Webhook.Id id) {
        MetadataImage image = workers.services().queues().metadata().image();
        NodeImage owner = image.node(WebhookWorkers.owner(id, image));
        return owner != null && peers.isPeer(owner) && !PeerClient.isForwarded(call) ? owner : null;
    }

    /**
     * Sends one request to each other gateway that delivers some of the webhooks.
     *
     * @param topic the topic of all the webhooks, or {@code *}
     */
    Map<Webhook.Id, Status> statuses(HttpCall call, String topic, List<Webhook.Id> ids)
            throws InterruptedException {
        Map<Integer, Map<Webhook.Id, Status>> byPeer = new HashMap<>();
        Map<Webhook.Id, Status> all = new HashMap<>();
        for (Webhook.Id id : ids) {
            NodeImage owner = peerOf(call, id);
            if (owner == null) {
                all.put(
                        id,
                        workers.status(id)
                                .fold(
                                        own -> status(id, own),
                                        why -> new Status(UNKNOWN, why.message())));
                continue;
            }
            if (!byPeer.containsKey(owner.id())) {
                byPeer.put(owner.id(), statusesAt(call, topic, owner));
            }
            var unknown =
                    new Status(UNKNOWN, "gateway " + owner.id() + " did not report its state");
            all.put(id, byPeer.getOrDefault(owner.id(), Map.of()).getOrDefault(id, unknown));
        }
        return all;
    }

    private Status status(Webhook.Id id, WebhookStatus own) {
        FailingRecords.Failing failing = own.failing();
        return new Status(
                own.state().label(),
                own.problem(),
                failing == null
                        ? null
                        : WebhookViews.failingRecord(failing.record(), failing.sinceMs()),
                targetCounts(id));
    }

    private @Nullable JsonNode targetCounts(Webhook.Id id) {
        if (!(workers.outlet(id) instanceof CallResult.Success<Outlet>(Outlet outlet))
                || !(outlet.targets() instanceof Targets targets)
                || !(targets.counts()
                        instanceof CallResult.Success<Map<TargetHealth.State, Long>>(var counts))) {
            return null;
        }
        return JsonMapper.shared()
                .createObjectNode()
                .put("total", counts.values().stream().mapToLong(Long::longValue).sum())
                .put("failing", counts.getOrDefault(TargetHealth.State.FAILING, 0L))
                .put("disabled", counts.getOrDefault(TargetHealth.State.DISABLED, 0L));
    }

    private Map<Webhook.Id, Status> statusesAt(HttpCall call, String topic, NodeImage peer)
            throws InterruptedException {
        String target = "/topics/" + PathSegment.of(topic) + "/webhooks";
        HttpResponse<byte[]> response;
        try {
            response =
                    peers.send(
                            peer,
                            peers.request(call, peer, target, PeerClient.CONNECT).build(),
                            BodyHandlers.ofByteArray());
        } catch (IOException e) {
            return Map.of();
        }
        Map<Webhook.Id, Status> found = new HashMap<>();
        if (response.statusCode() == 200) {
            for (JsonNode each : JsonMapper.shared().readTree(response.body()).path("webhooks")) {
                found.put(
                        new Webhook.Id(each.path("topic").asString(), each.path("name").asString()),
                        new Status(
                                each.path("state").asString(),
                                each.hasNonNull("problem") ? each.get("problem").asString() : null,
                                each.get("failing_record"),
                                each.get("target_counts")));
            }
        }
        return found;
    }
}

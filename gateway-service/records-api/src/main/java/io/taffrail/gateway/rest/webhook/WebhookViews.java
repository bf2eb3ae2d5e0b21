package io.taffrail.gateway.rest.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.webhook.WebhookOwners.Status;
import io.taffrail.gateway.webhook.OwnHeaders;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.gateway.webhook.WebhookStatus.State;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.TokenGroups;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueuedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Webhooks and attempts as JSON. Nothing here contains a secret. */
final class WebhookViews {

    /** No topic can have this name. */
    static final String ALL_TOPICS = "*";

    private final QueueServices services;
    private final WebhookOwners owners;
    private final QueueAdministration queues;

    WebhookViews(QueueServices services, WebhookOwners owners) {
        this.services = services;
        this.owners = owners;
        this.queues = new QueueAdministration(services);
    }

    /**
     * Lists the webhooks that the caller may describe. A forwarding gateway needs only their
     * states.
     */
    List<Object> list(HttpCall call, String topic) throws InterruptedException {
        Access caller = call.caller().now();
        List<Webhook> found =
                orProblem(services.metadata().known()).access().webhooks().values().stream()
                        .filter(each -> topic.equals(ALL_TOPICS) || each.id().topic().equals(topic))
                        .filter(each ->
                                caller.allows(
                                                Operation.DESCRIBE,
                                                ResourceKind.TOPIC,
                                                each.id().topic())
                                        && caller.allows(
                                                Operation.DESCRIBE,
                                                ResourceKind.GROUP,
                                                each.id().group()))
                        .toList();
        List<Webhook.Id> ids = found.stream().map(Webhook::id).toList();
        var counts =
                ids.stream()
                        .filter(_ -> !PeerClient.isForwarded(call))
                        .map(id -> counts(call, id))
                        .toList();
        Map<Webhook.Id, Status> statuses = owners.statuses(call, topic, ids);
        List<Object> all = new ArrayList<>();
        List<CompletableFuture<?>> waiting = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            Webhook.Id id = ids.get(i);
            var json = definition(call, found.get(i), statuses);
            if (!counts.isEmpty()) {
                counts.get(i)
                        .join()
                        .accept(
                                known -> {
                                    var summary = queues.summary(id.topic(), id.group(), known);
                                    addQueue(json, summary, known);
                                    waiting.add(
                                            queues.addWaitingLetters(
                                                    call, id.topic(), id.group(), summary));
                                },
                                _ -> {});
            }
            all.add(json);
        }
        waiting.forEach(CompletableFuture::join);
        return all;
    }

    Map<String, @Nullable Object> details(HttpCall call, Webhook webhook)
            throws InterruptedException {
        Webhook.Id id = webhook.id();
        var counts = counts(call, id);
        var json = definition(call, webhook, owners.statuses(call, id.topic(), List.of(id)));
        counts.join()
                .accept(
                        known ->
                                addQueue(
                                        json,
                                        queues.details(call, id.topic(), id.group(), known),
                                        known),
                        _ -> {});
        if (json.get("failing_record") instanceof ObjectNode failing) {
            addNextAttempt(call, id, failing);
        }
        return json;
    }

    /** Only the queue's leader knows it. Without READ on the queue, it stays unknown. */
    private void addNextAttempt(HttpCall call, Webhook.Id id, ObjectNode failing) {
        var record =
                Item.ofKey(
                        failing.path("partition").asInt(), failing.path("offset").asLong(), null);
        if (services.metadata().image().rulesLevel() >= RulesLevels.TARGETS
                && services.directory()
                                .thenRequest(all ->
                                        all.of(id.topic(), id.group(), call.caller().now())
                                                .inspect(record))
                                .join()
                        instanceof CallResult.Success<QueuedRecord>(var queued)
                && queued.state() == QueuedRecord.State.DELAYED) {
            failing.put(
                    "next_attempt",
                    Instant.ofEpochMilli(services.clock().nowMs() + queued.waitMs()).toString());
        }
    }

    /**
     * Adds the queue and, for an active webhook, any problem that a partition leader reports, such
     * as a failed dead-letter write.
     */
    private static void addQueue(
            Map<String, @Nullable Object> json, Object queue, List<QueueResult> partitions) {
        json.put("queue", queue);
        for (QueueResult each : partitions) {
            QueueCounts counts = each.counts();
            if (counts != null
                    && counts.problem() != null
                    && State.ACTIVE.label().equals(json.get("state"))) {
                json.put("problem", counts.problem());
            }
        }
    }

    private CompletableFuture<CallResult<List<QueueResult>>> counts(HttpCall call, Webhook.Id id) {
        return services.directory()
                .thenRequest(all -> all.of(id.topic(), id.group(), call.caller().now()).counts());
    }

    private Map<String, @Nullable Object> definition(
            HttpCall call, Webhook webhook, Map<Webhook.Id, Status> statuses) {
        Webhook.Id id = webhook.id();
        Status status = Objects.requireNonNull(statuses.get(id));
        boolean mayRead =
                call.caller().now().allows(Operation.READ, ResourceKind.GROUP, id.group());
        int gateway = WebhookWorkers.owner(id, services.metadata().image());
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("topic", id.topic());
        json.put("name", id.name());
        json.put("url", webhook.hasTargets() ? null : mayRead ? webhook.url() : webhook.origin());
        json.put("targets", webhook.hasTargets());
        QueueOptions.addTo(json, services.metadata().image(), id.group());
        json.put("header_names", OwnHeaders.names(webhook.format().headers()));
        json.put("body", body(webhook));
        json.put("group", id.group());
        json.put("creator", webhook.creator().principal().toString());
        json.put("concurrency", webhook.concurrency());
        json.put(
                "secret_count",
                webhook.hasTargets()
                        ? 0
                        : WebhookSecrets.active(webhook.secrets(), services.clock().nowMs())
                                .size());
        json.put("gateway", gateway == PartitionImage.NO_COORDINATOR ? null : gateway);
        json.put("state", status.state());
        json.put("problem", status.problem());
        json.put(
                "warning",
                TokenGroups.warning(
                        webhook.creator(),
                        services.metadata().image().access(),
                        "send PUT again, with the same URL"));
        json.put("failing_record", status.failingRecord());
        json.put("target_counts", status.targetCounts());
        json.put("queue", null);
        return json;
    }

    static String body(Webhook webhook) {
        return webhook.format().isValueOnly() ? "value" : "record";
    }

    static JsonNode failingRecord(WebhookRecordId record, long sinceMs) {
        return JsonMapper.shared()
                .createObjectNode()
                .put("partition", record.partition())
                .put("offset", record.offset())
                .put("since", Instant.ofEpochMilli(sinceMs).toString());
    }

    static Map<String, @Nullable Object> attempt(Attempt attempt) {
        WebhookRecordId record = attempt.record();
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("id", attempt.id());
        json.put("time", Instant.ofEpochMilli(attempt.startMs()).toString());
        json.put("partition", record == null ? null : record.partition());
        json.put("offset", record == null ? null : record.offset());
        json.put("outcome", attempt.outcome().label());
        json.put("status", attempt.status());
        json.put("duration_ms", attempt.durationNs() / 1_000_000);
        json.put("error", attempt.error());
        json.put("response", attempt.response());
        return json;
    }
}

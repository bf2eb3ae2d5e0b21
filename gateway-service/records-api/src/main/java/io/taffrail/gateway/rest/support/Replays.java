package io.taffrail.gateway.rest.support;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.send;

import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.webhook.TargetEndpoint;
import io.taffrail.gateway.rest.webhook.TargetEndpoint.OfKey;
import io.taffrail.gateway.rest.webhook.WebhookCalls;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.Position;
import io.taffrail.plan.Times;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Handles {@code …/replay} of queues, webhooks and targets. Unlike a reset, it skips nothing. */
public final class Replays {

    private record ReplayRequest(@Nullable String since) {}

    /** The first offset of each partition. */
    private record Start(long sinceMs, List<Long> offsets) {}

    private final WebhookCalls calls;
    private final QueueServices services;

    public Replays(WebhookCalls calls) {
        this.calls = calls;
        this.services = calls.services().queues();
    }

    public void addTo(RouteServlet servlet) {
        servlet.on(
                "queues.replay",
                (call, path) -> {
                    call.require(Operation.READ, ResourceKind.TOPIC, path.topic());
                    ofQueue(call, path.topic(), path.group(), "queue " + path.group());
                });
        servlet.on(
                "webhooks.replay",
                (call, path) -> {
                    Webhook.Id id = calls.authorized(call, path).id();
                    ofQueue(call, id.topic(), id.group(), "webhook " + id.name());
                });
        servlet.on("targets.replay", TargetEndpoint.ofKey(calls, this::ofTarget));
    }

    static void requireLevel(MetadataImage image) {
        if (image.rulesLevel() < RulesLevels.TARGETS) {
            orProblem(
                    new Rejection(
                            ErrorCode.UNSUPPORTED_VERSION,
                            "this operation requires %s level %d: upgrade all nodes, then run `taffrail cluster finalize-upgrade`"
                                    .formatted(RulesLevels.FEATURE, RulesLevels.TARGETS)));
        }
    }

    static WorkQueue rewindable(QueueServices services, HttpCall call, String topic, String group) {
        requireLevel(services.metadata().image());
        QueueAdministration.requireNotMirrored(services.metadata().image(), topic, group);
        WorkQueue queue = orProblem(services.directory()).of(topic, group, call.caller().now());
        if (!orProblem(queue.exists().join())) {
            throw new ProblemException(
                    Problem.notFound(
                            "topic %s has no queue %s: create it, or list the queues at /topics/%s/queues"
                                    .formatted(topic, group, topic)));
        }
        return queue;
    }

    private void ofQueue(HttpCall call, String topic, String group, String name)
            throws IOException, InterruptedException {
        WorkQueue queue = rewindable(services, call, topic, group);
        String since = since(calls.body(call));
        Start start = start(topic, since);
        confirm(
                call,
                "replay_queue",
                Plan.target("topic_name", topic, "group", group),
                since,
                start,
                name);
        orProblem(
                queue.rewind(
                                IntStream.range(0, start.offsets.size())
                                        .mapToObj(each ->
                                                Item.ofKey(each, start.offsets.get(each), null))
                                        .toList())
                        .join());
        respond(call, start, true);
    }

    private void ofTarget(OfKey of) throws IOException, InterruptedException {
        if (of.existing().health().isDisabled()) {
            throw new ProblemException(
                    Problem.badRequest("the target is disabled: resume it first"));
        }
        String since = since(of.request().body());
        Start start = start(of.request().id().topic(), since);
        confirm(
                of.call(),
                "replay_webhook_target",
                of.planned(),
                since,
                start,
                "the target of key " + of.key());
        Set<Long> encodings =
                KeyEncodingScan.hashes(
                        calls.services(), of.request().id().topic(), of.key(), start.offsets);
        // A partition that was added meanwhile has only later records.
        orProblem(
                of.targets()
                        .rewind(
                                of.key(),
                                encodings,
                                each -> each < start.offsets.size() ? start.offsets.get(each) : 0));
        // The offsets would tell a customer how much the others write.
        respond(of.call(), start, of.call().caller().scope() == null);
    }

    private static String since(byte[] body) {
        return Objects.requireNonNullElse(
                JsonBody.readOptional(body, ReplayRequest.class).since(), "");
    }

    private Start start(String topicName, String since) {
        long sinceMs = sinceMs(since);
        TopicImage topic = orProblem(services.metadata().topic(topicName));
        List<TopicPartition> partitions =
                topic.partitions().stream()
                        .map(each -> new TopicPartition(topicName, each.partition()))
                        .toList();
        var offsets =
                orProblem(
                        CallResult.all(
                                calls.services()
                                        .logs()
                                        .reader()
                                        .offsets(partitions, sinceMs)
                                        .join()));
        return new Start(
                sinceMs,
                partitions.stream()
                        .map(each -> Objects.requireNonNull(offsets.get(each)))
                        .toList());
    }

    private long sinceMs(String since) {
        long nowMs = services.clock().nowMs();
        try {
            Times.requireOffset(since);
            Position position = Position.parse(since, nowMs);
            if (position instanceof Position.Earliest) {
                return 0;
            }
            if (position instanceof Position.Time(long timestampMs) && timestampMs <= nowMs) {
                return timestampMs;
            }
        } catch (PlanException e) {
            throw new ProblemException(Problem.badRequest("Invalid since: " + e.getMessage()));
        }
        throw new ProblemException(
                Problem.badRequest(
                        "\"since\" is '%s': use a past time such as 2026-11-20T10:00:00Z, a duration before now such as 2h, or earliest"
                                .formatted(since)));
    }

    /** The plan has the time as it was written, so that a duration keeps the plan's id. */
    private static void confirm(
            HttpCall call,
            String operation,
            Map<String, @Nullable Object> subject,
            String since,
            Start start,
            String name) {
        subject.put("since", since);
        PlanRequest.of(call.request())
                .confirm(() ->
                        new Plan(operation, List.of(subject))
                                .withEffects(() ->
                                        List.of(
                                                Effect.note(
                                                        "This delivers the records since %s to %s again. Earlier records that are unfinished stay so."
                                                                .formatted(
                                                                        Instant.ofEpochMilli(
                                                                                start.sinceMs),
                                                                        name)))));
    }

    private static void respond(HttpCall call, Start start, boolean withOffsets)
            throws IOException {
        var partitions =
                IntStream.range(0, withOffsets ? start.offsets.size() : 0)
                        .mapToObj(each ->
                                Plan.target("partition", each, "offset", start.offsets.get(each)));
        send(
                call,
                200,
                Plan.target(
                        "since",
                        Instant.ofEpochMilli(start.sinceMs).toString(),
                        "partitions",
                        partitions.toList()));
    }
}

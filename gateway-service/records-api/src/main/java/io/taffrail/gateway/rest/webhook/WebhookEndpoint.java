package io.taffrail.gateway.rest.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.authorize;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.id;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.send;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.DeadLetterCopies;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.queue.KeepUnread;
import io.taffrail.gateway.rest.queue.PlannedTopic;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.queue.QueueEndpoint;
import io.taffrail.gateway.webhook.OwnHeaders;
import io.taffrail.gateway.webhook.UrlTemplate;
import io.taffrail.gateway.webhook.WebhookDefinitions;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.access.Webhook.Secret;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.WebhookTopics;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Validates, authorizes and handles the requests under {@code /topics/{t}/webhooks}. */
public final class WebhookEndpoint {

    private record TestRequest() {}

    private final WebhookWorkers workers;
    private final QueueServices services;
    private final WebhookDefinitions definitions;
    private final WebhookCalls calls;
    private final WebhookViews views;
    private final BodyReader bodies;

    public WebhookEndpoint(WebhookWorkers workers, PeerClient peers, BodyReader bodies) {
        this.workers = workers;
        this.services = workers.services().queues();
        this.definitions = new WebhookDefinitions(workers);
        this.calls = new WebhookCalls(workers, peers, bodies);
        this.views = new WebhookViews(services, new WebhookOwners(workers, peers));
        this.bodies = bodies;
    }

    public WebhookCalls calls() {
        return calls;
    }

    public void addTo(RouteServlet servlet) {
        new TargetEndpoint(calls, workers).addTo(servlet);
        servlet.on("webhooks.list", uncached((call, path) -> list(call, path.topic())));
        servlet.on("webhooks.describe", uncached((call, path) -> describe(call, id(path))));
        servlet.on("webhooks.put", uncached((call, path) -> put(call, id(path))));
        servlet.on("webhooks.delete", uncached((call, path) -> delete(call, id(path))));
        servlet.on("webhooks.rotate", uncached((call, path) -> rotate(call, id(path))));
        servlet.on("webhooks.skip", uncached((call, path) -> skip(call, id(path))));
        servlet.on("webhooks.test", uncached((call, path) -> test(call, id(path))));
        servlet.on("webhooks.attempts", uncached((call, path) -> attempts(call, id(path))));
    }

    private static RouteServlet.Handler uncached(RouteServlet.Handler handler) {
        return (call, path) -> {
            call.response().setHeader("Cache-Control", "no-store");
            handler.handle(call, path);
        };
    }

    private void describe(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.DESCRIBE);
        send(call, 200, views.details(call, calls.existing(id)));
    }

    private void test(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = QueueEndpoint.body(bodies, call, TestRequest.class, Function.identity());
        Webhook webhook = withUrl(id);
        if (!calls.forward(call, id)) {
            send(call, 200, WebhookViews.attempt(orProblem(workers.test(webhook, null))));
        }
    }

    private void skip(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = withUrl(id);
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        WebhookRecordId record = WebhookCalls.recordOfQuery(call);
        if (!calls.forward(call, id)) {
            boolean isSkipped =
                    orProblem(
                            orProblem(services.directory())
                                    .of(id.topic(), id.group(), call.caller().now())
                                    .skip(record.partition(), record.offset())
                                    .join());
            workers.onSkipped(id, record, null, isSkipped);
            send(call, 200, Map.of("skipped", isSkipped));
        }
    }

    private void attempts(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = calls.existing(id);
        if (!calls.forward(call, id)) {
            var attempts =
                    orProblem(workers.outlet(id)).attempts().stream().map(WebhookViews::attempt);
            send(call, 200, Map.of("attempts", attempts.toList()));
        }
    }

    private void list(HttpCall call, String topic) throws IOException, InterruptedException {
        if (topic.equals(WebhookViews.ALL_TOPICS)) {
            orProblem(call.caller().authenticationError());
        } else {
            call.require(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
        }
        List<Object> found = views.list(call, topic);
        if (found.isEmpty() && !topic.equals(WebhookViews.ALL_TOPICS)) {
            var _ = orProblem(services.metadata().topic(topic));
        }
        send(call, 200, Map.of("webhooks", found));
    }

    private void put(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        if (!PlannedTopic.isAssumed(call)) {
            var _ = orProblem(services.metadata().topic(id.topic()));
        }
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        Webhook before = calls.find(id);
        WebhookRequest.Valid put =
                QueueEndpoint.body(
                        bodies,
                        call,
                        WebhookRequest.class,
                        request -> request.validate(id, before));
        if (!put.configs().isEmpty()) {
            call.require(Operation.ALTER_CONFIGS, ResourceKind.GROUP, id.group());
        }
        var keeping = new KeepUnread(services, call, id.topic(), id.group(), put.keepUnread());
        keeping.validate();
        WebhookServices shared = workers.services();
        UrlTemplate url = put.url();
        if (url == null) {
            orProblem(WebhookTopics.rejection(services.metadata().image(), id.topic()));
        } else if (shared.targets().violation(url.sample(), shared.resolver())
                instanceof String rejection) {
            orProblem(new Rejection(ErrorCode.POLICY_VIOLATION, rejection));
        }
        var webhook =
                new Webhook(
                        id,
                        UUID.randomUUID(),
                        url == null ? Webhook.NO_URL : url.text(),
                        put.concurrency(),
                        call.caller().caller(),
                        services.clock().nowMs(),
                        before != null
                                ? before.secrets()
                                : List.of(
                                        Objects.requireNonNullElseGet(
                                                put.secret(), WebhookSecrets::generate)),
                        put.format());
        Map<String, String> stored =
                services.metadata().image().configs(ConfigResource.group(id.group()));
        List<ConfigChange> requested =
                DeadLetterCopies.addTo(
                        WebhookDefinitions.restoreDefaults(
                                Stream.concat(put.configs().stream(), put.options().stream())
                                        .toList(),
                                services.metadata().image()),
                        services.metadata().image(),
                        id.group());
        List<ConfigChange> changes =
                before == null ? definitions.withDefaults(webhook, requested) : requested;
        QueueAdministration.authorizeDeadLetters(
                call, services.metadata().image(), id.group(), changes);
        PlanRequest.of(call.request())
                .confirm(
                        () -> keeping.addTo(plan(webhook, before, changes, stored)),
                        () -> orProblem(definitions.validate(id, changes, webhook.creator())));
        if (put.keepUnread() != null) {
            // Before the webhook is stored, because only that response has its secret.
            var _ = orProblem(definitions.validate(id, changes, webhook.creator()));
            keeping.apply();
        }
        var _ = orProblem(definitions.put(webhook, before, changes));
        Map<String, @Nullable Object> json = views.details(call, webhook);
        if (before == null && !webhook.hasTargets()) {
            json.put("secret", webhook.secrets().getFirst().text());
        }
        send(call, before == null ? 201 : 200, json);
    }

    private Plan plan(
            Webhook webhook,
            @Nullable Webhook before,
            List<ConfigChange> changes,
            Map<String, String> stored) {
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        targets.add(target(webhook.id(), before));
        if (!webhook.hasTargets()) {
            targets.add(change("url", before == null ? null : before.url(), webhook.url()));
        } else if (before == null) {
            targets.add(change("targets", null, true));
        }
        Webhook.Format format = before == null ? Webhook.Format.PLAIN : before.format();
        if (!format.headers().equals(webhook.format().headers())) {
            targets.add(
                    change(
                            "header_names",
                            OwnHeaders.names(format.headers()),
                            OwnHeaders.names(webhook.format().headers())));
        }
        if (format.isValueOnly() != webhook.format().isValueOnly()) {
            targets.add(
                    change(
                            "body",
                            before == null ? null : WebhookViews.body(before),
                            WebhookViews.body(webhook)));
        }
        targets.add(
                change(
                        "concurrency",
                        before == null ? null : before.concurrency(),
                        webhook.concurrency()));
        changes.forEach(
                each -> targets.add(change(each.name(), stored.get(each.name()), each.value())));
        return new Plan("put_webhook", targets);
    }

    private static Map<String, @Nullable Object> change(
            String name, @Nullable Object before, @Nullable Object after) {
        return Plan.target("name", name, "before", before, "after", after);
    }

    private Map<String, @Nullable Object> target(Webhook.Id id, @Nullable Webhook current) {
        TopicImage topic = services.metadata().image().topic(id.topic());
        return Plan.target(
                "topic_name",
                id.topic(),
                "topic_id",
                topic == null ? null : topic.id().toString(),
                "webhook",
                id.name(),
                "revision",
                current == null ? null : current.revision().toString());
    }

    private void rotate(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        Webhook before = withUrl(id);
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        List<Secret> secrets =
                QueueEndpoint.body(
                        bodies,
                        call,
                        SecretRotation.class,
                        request -> request.apply(before.secrets(), services.clock().nowMs()));
        int active = WebhookSecrets.active(before.secrets(), services.clock().nowMs()).size();
        var targets = List.of(target(id, before), change("secret_count", active, secrets.size()));
        PlanRequest.of(call.request()).confirm(() -> new Plan("rotate_webhook_secret", targets));
        Webhook after = before.withSecrets(UUID.randomUUID(), secrets);
        var _ = orProblem(definitions.store(id, after, before, call.caller().caller()));
        send(call, 200, Map.of("secret", secrets.getFirst().text()));
    }

    private void delete(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.DELETE);
        Webhook webhook = calls.existing(id);
        PlanRequest plan = PlanRequest.of(call.request());
        if (!plan.isDryRun() && calls.forward(call, id)) {
            if (call.response().getStatus() == 204) {
                definitions.awaitReplaced(id, webhook);
            }
            return;
        }

        plan.confirm(() -> deletionPlan(call, id, webhook));
        var _ = orProblem(definitions.delete(webhook, call.caller().caller()));
        KeepUnread.ofDeletion(services, call, id.topic(), id.group()).apply();
        call.empty(204);
    }

    private Plan deletionPlan(HttpCall call, Webhook.Id id, Webhook webhook) {
        var queues = new QueueAdministration(services);
        String name = "webhook " + id.name();
        return new Plan("delete_webhook", List.of(target(id, webhook)))
                .withEffects(() -> {
                    List<Effect> effects =
                            new ArrayList<>(queues.deletion(call, name, id.topic(), id.group()));
                    if (webhook.hasTargets()) {
                        effects.add(
                                new Effect(
                                        "It also deletes all targets, with their URLs and secrets.",
                                        true));
                    }
                    return effects;
                });
    }

    private Webhook withUrl(Webhook.Id id) {
        Webhook webhook = calls.existing(id);
        if (webhook.hasTargets()) {
            throw new ProblemException(
                    Problem.badRequest(
                            "%s has a target for each key: send this request to /topics/%s/webhooks/%s/targets/KEY/… instead"
                                    .formatted(id, id.topic(), id.name())));
        }
        return webhook;
    }
}

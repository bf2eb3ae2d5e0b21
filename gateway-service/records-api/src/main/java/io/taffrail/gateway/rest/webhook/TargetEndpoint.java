package io.taffrail.gateway.rest.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.send;
import static io.taffrail.gateway.rest.webhook.WebhookCalls.valid;

import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.body.JsonBody;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.TargetHealth.State;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.QueueOptions;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.webhook.WebhookCalls.Owned;
import io.taffrail.gateway.webhook.AllowList;
import io.taffrail.gateway.webhook.OwnHeaders;
import io.taffrail.gateway.webhook.Targets;
import io.taffrail.gateway.webhook.Targets.Changed;
import io.taffrail.gateway.webhook.WebhookSecrets;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles the requests under {@code /topics/{t}/webhooks/{n}/targets}. */
public final class TargetEndpoint {

    private static final int KEY_BYTES_MAX = 1_024;
    private static final int LIMIT_DEFAULT = 100;
    private static final int LIMIT_MAX = 1_000;

    private record NoFields() {}

    /** A request for one target, from a caller that may manage it. */
    public record OfKey(Owned request, Targets targets, String key) {

        public HttpCall call() {
            return request.call();
        }

        public Target existing() {
            return orProblem(targets.find(key)).orElseThrow(this::notFound);
        }

        ProblemException notFound() {
            return new ProblemException(
                    Problem.notFound(
                            "%s has no target for key '%s': create it with PUT"
                                    .formatted(request.id(), key)));
        }

        /** Changes a target that must exist. */
        Target change(UnaryOperator<Target> change) {
            Changed changed =
                    orProblem(
                            valid(() ->
                                    targets.change(
                                            key, now -> now == null ? null : change.apply(now))));
            return Optional.ofNullable(changed.after()).orElseThrow(this::notFound);
        }

        public Map<String, @Nullable Object> planned() {
            Webhook.Id id = request.id();
            return Plan.target("topic_name", id.topic(), "webhook", id.name(), "key", key);
        }
    }

    @FunctionalInterface
    public interface Handler {
        void handle(OfKey request) throws IOException, InterruptedException;
    }

    private final WebhookCalls calls;
    private final WebhookWorkers workers;
    private final WebhookServices services;

    public TargetEndpoint(WebhookCalls calls, WebhookWorkers workers) {
        this.calls = calls;
        this.workers = workers;
        this.services = workers.services();
    }

    public void addTo(RouteServlet servlet) {
        servlet.on("targets.list", (call, path) -> calls.onOwner(call, path, this::list));
        servlet.on(
                "targets.describe",
                ofKey(calls, each -> send(each.call(), 200, view(each.existing()))));
        servlet.on("targets.put", ofKey(calls, this::put));
        servlet.on("targets.delete", ofKey(calls, TargetEndpoint::delete));
        servlet.on("targets.rotate", ofKey(calls, this::rotate));
        servlet.on("targets.test", ofKey(calls, this::test));
        servlet.on("targets.attempts", ofKey(calls, TargetEndpoint::attempts));
        servlet.on("targets.resume", ofKey(calls, this::resume));
    }

    public static RouteServlet.Handler ofKey(WebhookCalls calls, Handler handler) {
        return (call, path) ->
                calls.onOwner(
                        call,
                        path,
                        request -> {
                            String key = path.get("key");
                            orProblem(
                                    call.caller()
                                            .rejectionOfKey(key.getBytes(StandardCharsets.UTF_8)));
                            if (!call.method().equals("GET")) {
                                Webhook.Id id = request.id();
                                QueueAdministration.requireNotMirrored(
                                        calls.services().queues().metadata().image(),
                                        id.topic(),
                                        id.group());
                            }
                            handler.handle(new OfKey(request, targetsOf(request), key));
                        });
    }

    private static Targets targetsOf(Owned request) {
        if (!(request.outlet().targets() instanceof Targets targets)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "%s has one URL, and no targets: create a webhook with {\"targets\":true}"
                                    .formatted(request.id())));
        }
        return targets;
    }

    private void list(Owned request) throws IOException {
        HttpCall call = request.call();
        int limit = call.number("limit", LIMIT_DEFAULT, 1, LIMIT_MAX);
        String prefix = call.query("prefix", "");
        String after = call.query("after", "");
        String state = call.query("state");
        if (state != null
                && Stream.of(State.values()).noneMatch(each -> each.label().equals(state))) {
            throw new ProblemException(
                    Problem.badRequest(
                            "state is '%s': use active, failing or disabled".formatted(state)));
        }
        TokenScope scope = call.caller().scope();
        List<Target> found =
                orProblem(targetsOf(request).all())
                        .filter(each ->
                                each.key().startsWith(prefix) && each.key().compareTo(after) > 0)
                        .filter(each ->
                                state == null || each.health().state().label().equals(state))
                        .filter(each ->
                                scope == null
                                        || scope.hasKey(
                                                each.key().getBytes(StandardCharsets.UTF_8)))
                        .sorted(Comparator.comparing(Target::key))
                        .limit(limit + 1L)
                        .toList();
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("targets", found.stream().limit(limit).map(this::view).toList());
        json.put("next", found.size() > limit ? found.get(limit - 1).key() : null);
        send(call, 200, json);
    }

    private void put(OfKey of) throws IOException {
        int keyBytes = of.key.getBytes(StandardCharsets.UTF_8).length;
        if (keyBytes > KEY_BYTES_MAX) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the key has %d bytes, but the limit of a target is %d: use a shorter key"
                                    .formatted(keyBytes, KEY_BYTES_MAX)));
        }
        TargetRequest request = JsonBody.readOptional(of.request.body(), TargetRequest.class);
        if (request.url() instanceof String url
                && services.targets()
                                .violation(valid(() -> AllowList.parse(url)), services.resolver())
                        instanceof String why) {
            // A customer can do nothing with the advice, and must not learn internal addresses.
            orProblem(
                    new Rejection(
                            ErrorCode.POLICY_VIOLATION,
                            of.call().caller().scope() == null
                                    ? why
                                    : "the URL is not allowed: use another host"));
        }
        PlanRequest.of(of.call().request())
                .confirm(() -> {
                    Target before = orProblem(of.targets.find(of.key)).orElse(null);
                    return plan(of, before, valid(() -> request.apply(of.key, before)));
                });
        Changed changed =
                orProblem(
                        valid(() -> of.targets.change(of.key, now -> request.apply(of.key, now))));
        Target after = Objects.requireNonNull(changed.after());
        Map<String, @Nullable Object> json = view(after);
        if (changed.before() == null) {
            json.put("secret", after.secrets().getFirst().text());
        } else {
            orProblem(of.targets.wake(of.key));
        }
        send(of.call(), changed.before() == null ? 201 : 200, json);
    }

    private Plan plan(OfKey of, @Nullable Target before, Target after) {
        List<Map<String, @Nullable Object>> changes = new ArrayList<>(List.of(of.planned()));
        Map<String, @Nullable Object> old = before == null ? new HashMap<>() : view(before);
        for (String name : List.of("url", "filter", "header_names", "rate_limit")) {
            changes.add(
                    Plan.target(
                            "name", name, "before", old.get(name), "after", view(after).get(name)));
        }
        return new Plan("put_webhook_target", changes, before == null ? "" : revision(before));
    }

    /** A plan no longer applies after another change by a user. Its id is a hash of this. */
    private static String revision(Target target) {
        return List.of(
                        target.url(),
                        target.secrets().getFirst().text(),
                        target.filter(),
                        new TreeMap<>(target.headers()),
                        target.rateLimit())
                .toString();
    }

    private static void delete(OfKey of) {
        Target before = of.existing();
        PlanRequest.of(of.call().request())
                .confirm(() ->
                        new Plan("delete_webhook_target", List.of(of.planned()), revision(before))
                                .withEffects(() ->
                                        List.of(
                                                new Effect(
                                                        "This deletes the target of key %s with its secret. Records that it has not received are finished without a delivery."
                                                                .formatted(of.key),
                                                        true))));
        CallResult<Done> result = of.targets.delete(of.key);
        of.request.outlet().forgetAttempts(of.key);
        var _ = orProblem(result);
        of.call().empty(204);
    }

    private void rotate(OfKey of) throws IOException {
        SecretRotation request = JsonBody.readOptional(of.request.body(), SecretRotation.class);
        long nowMs = services.queues().clock().nowMs();
        PlanRequest.of(of.call().request())
                .confirm(() -> {
                    Target before = of.existing();
                    int count = valid(() -> request.apply(before.secrets(), nowMs)).size();
                    return new Plan(
                            "rotate_webhook_target_secret",
                            List.of(
                                    of.planned(),
                                    Plan.target(
                                            "name",
                                            "secret_count",
                                            "before",
                                            activeSecrets(before),
                                            "after",
                                            count)),
                            revision(before));
                });
        Target after = of.change(now -> now.withSecrets(request.apply(now.secrets(), nowMs)));
        send(of.call(), 200, Map.of("secret", after.secrets().getFirst().text()));
    }

    private void test(OfKey of) throws IOException {
        var _ = JsonBody.readOptional(of.request.body(), NoFields.class);
        Attempt attempt = orProblem(workers.test(of.request.webhook(), of.existing()));
        send(of.call(), 200, WebhookViews.attempt(attempt));
    }

    private static void attempts(OfKey of) throws IOException {
        var _ = of.existing();
        var attempts = of.request.outlet().attempts(of.key).stream().map(WebhookViews::attempt);
        send(of.call(), 200, Map.of("attempts", attempts.toList()));
    }

    private void resume(OfKey of) throws IOException {
        var _ = JsonBody.readOptional(of.request.body(), NoFields.class);
        Target after = of.change(now -> now.with(now.health().enabled().restarted()));
        orProblem(of.targets.wake(of.key));
        send(of.call(), 200, view(after));
    }

    private int activeSecrets(Target target) {
        return WebhookSecrets.active(target.secrets(), services.queues().clock().nowMs()).size();
    }

    /** It contains no secret. */
    private Map<String, @Nullable Object> view(Target target) {
        TargetHealth.Failure failure = target.health().failure();
        var json = new LinkedHashMap<String, @Nullable Object>();
        json.put("key", target.key());
        json.put("url", target.url());
        json.put("filter", target.filter());
        json.put("header_names", OwnHeaders.names(target.headers()));
        json.put("rate_limit", QueueOptions.shown(target.rateLimit()));
        json.put("secret_count", activeSecrets(target));
        json.put("state", target.health().state().label());
        json.put("problem", failure == null ? null : failure.problem());
        json.put(
                "failing_record",
                failure != null && failure.record() instanceof WebhookRecordId record
                        ? WebhookViews.failingRecord(record, failure.sinceMs())
                        : null);
        return json;
    }
}

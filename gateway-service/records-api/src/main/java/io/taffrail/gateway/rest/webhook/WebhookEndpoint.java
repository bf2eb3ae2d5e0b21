package io.taffrail.gateway.rest.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ConfigChange;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.DeadLetterCopies;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.queue.KeepUnread;
import io.taffrail.gateway.rest.queue.QueueAdministration;
import io.taffrail.gateway.rest.queue.QueueEndpoint;
import io.taffrail.gateway.webhook.AllowList;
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
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Validates, authorizes and handles the requests under {@code /topics/{t}/webhooks}. */
public final class WebhookEndpoint {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final int CONCURRENCY_DEFAULT = 32;
    private static final int CONCURRENCY_MAX = 256;

    private record TestRequest() {}

    private record PutRequest(
            @Nullable String url,
            @Nullable String secret,
            @Nullable Long concurrency,
            @Nullable JsonNode configs,
            @JsonProperty("keep_unread") @Nullable Boolean keepUnread) {}

    private record Put(
            URI url,
            @Nullable Secret secret,
            int concurrency,
            List<ConfigChange> configs,
            @Nullable Boolean keepUnread) {}

    private final WebhookWorkers workers;
    private final QueueServices services;
    private final WebhookDefinitions definitions;
    private final WebhookOwners owners;
    private final WebhookViews views;
    private final BodyReader bodies;

    public WebhookEndpoint(WebhookWorkers workers, PeerClient peers, BodyReader bodies) {
        this.workers = workers;
        this.services = workers.services().queues();
        this.definitions = new WebhookDefinitions(workers);
        this.owners = new WebhookOwners(workers, peers);
        this.views = new WebhookViews(services, owners);
        this.bodies = bodies;
    }

    public void addTo(RouteServlet servlet) {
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

    private static Webhook.Id id(RouteMatch path) {
        return new Webhook.Id(path.topic(), path.get("name"));
    }

    private void describe(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.DESCRIBE);
        send(call, 200, views.details(call, existing(id)));
    }

    private void test(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = QueueEndpoint.body(bodies, call, TestRequest.class, Function.identity());
        Webhook webhook = existing(id);
        if (!owners.forward(call, id)) {
            send(call, 200, WebhookViews.attempt(orProblem(workers.test(webhook))));
        }
    }

    private void skip(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = existing(id);
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        String partition = call.query("partition", "");
        String offset = call.query("offset", "");
        if (!partition.matches("\\d{1,9}") || !offset.matches("\\d{1,18}")) {
            throw new ProblemException(
                    Problem.badRequest(
                            "partition is '%s' and offset is '%s': use the numbers of the webhook's failing_record"
                                    .formatted(partition, offset)));
        }
        if (!owners.forward(call, id)) {
            var record = new WebhookRecordId(Integer.parseInt(partition), Long.parseLong(offset));
            boolean isSkipped =
                    orProblem(
                            orProblem(services.directory())
                                    .of(id.topic(), id.group(), call.caller().now())
                                    .skip(record.partition(), record.offset())
                                    .join());
            workers.onSkipped(id, record);
            send(call, 200, Map.of("skipped", isSkipped));
        }
    }

    private void attempts(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.READ);
        var _ = existing(id);
        if (!owners.forward(call, id)) {
            var attempts = orProblem(workers.attempts(id)).stream().map(WebhookViews::attempt);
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
        var _ = orProblem(services.metadata().topic(id.topic()));
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        Webhook before = find(id);
        Put put =
                QueueEndpoint.body(
                        bodies, call, PutRequest.class, request -> validate(request, id, before));
        if (!put.configs.isEmpty()) {
            call.require(Operation.ALTER_CONFIGS, ResourceKind.GROUP, id.group());
        }
        var keeping = new KeepUnread(services, call, id.topic(), id.group(), put.keepUnread);
        keeping.validate();
        WebhookServices shared = workers.services();
        String rejection = shared.targets().violation(put.url, shared.resolver());
        if (rejection != null) {
            orProblem(new Rejection(ErrorCode.POLICY_VIOLATION, rejection));
        }
        var webhook =
                new Webhook(
                        id,
                        UUID.randomUUID(),
                        put.url.toString(),
                        put.concurrency,
                        call.caller().caller(),
                        services.clock().nowMs(),
                        before != null
                                ? before.secrets()
                                : List.of(
                                        Objects.requireNonNullElseGet(
                                                put.secret, WebhookSecrets::generate)),
                        Webhook.Format.PLAIN);
        Map<String, String> stored =
                services.metadata().image().configs(ConfigResource.group(id.group()));
        List<ConfigChange> requested =
                DeadLetterCopies.addTo(
                        WebhookDefinitions.restoreDefaults(
                                put.configs, services.metadata().image()),
                        services.metadata().image(),
                        id.group());
        List<ConfigChange> changes =
                before == null ? definitions.withDefaults(id, requested) : requested;
        QueueAdministration.authorizeDeadLetters(
                call, services.metadata().image(), id.group(), changes);
        PlanRequest.of(call.request())
                .confirm(
                        () -> keeping.addTo(plan(webhook, before, changes, stored)),
                        () -> orProblem(definitions.validate(id, changes, webhook.creator())));
        if (put.keepUnread != null) {
            // Before the webhook is stored, because only that response has its secret.
            var _ = orProblem(definitions.validate(id, changes, webhook.creator()));
            keeping.apply();
        }
        var _ = orProblem(definitions.put(webhook, before, changes));
        Map<String, @Nullable Object> json = views.details(call, webhook);
        if (before == null) {
            json.put("secret", webhook.secrets().getFirst().text());
        }
        send(call, before == null ? 201 : 200, json);
    }

    private static Put validate(PutRequest request, Webhook.Id id, @Nullable Webhook before) {
        if (!NAME.matcher(id.name()).matches()) {
            throw new IllegalArgumentException(
                    "'%s' is not a valid webhook name: use 1 to 64 letters, digits, '.', '_' and '-', starting with a letter or digit"
                            .formatted(id.name()));
        }
        if (id.topic().equals(QueueStateTopic.NAME)) {
            throw new IllegalArgumentException(
                    "topic %s cannot have a webhook, because each delivery writes a record to it: use another topic"
                            .formatted(id.topic()));
        }
        if (request.url() == null) {
            throw new IllegalArgumentException(
                    "\"url\" is missing: send a body such as {\"url\":\"https://example.com/orders\"}");
        }
        long concurrency =
                request.concurrency() != null
                        ? request.concurrency()
                        : before == null ? CONCURRENCY_DEFAULT : before.concurrency();
        if (concurrency < 1 || concurrency > CONCURRENCY_MAX) {
            throw new IllegalArgumentException(
                    "\"concurrency\" is %d: use 1 to %d".formatted(concurrency, CONCURRENCY_MAX));
        }
        Secret secret = request.secret() == null ? null : WebhookSecrets.parse(request.secret());
        if (secret != null && before != null && !before.secrets().getFirst().equals(secret)) {
            throw new IllegalArgumentException(
                    id + " has another secret: omit \"secret\", or rotate it");
        }
        return new Put(
                AllowList.parse(request.url()),
                secret,
                (int) concurrency,
                QueueAdministration.changes(request.configs()),
                request.keepUnread());
    }

    private Plan plan(
            Webhook webhook,
            @Nullable Webhook before,
            List<ConfigChange> changes,
            Map<String, String> stored) {
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        targets.add(target(webhook.id(), before));
        targets.add(change("url", before == null ? null : before.url(), webhook.url()));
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
        Webhook before = existing(id);
        QueueAdministration.requireNotMirrored(services.metadata().image(), id.topic(), id.group());
        List<Secret> secrets =
                QueueEndpoint.body(
                        bodies, call, SecretRotation.class, request -> rotated(before, request));
        int active = WebhookSecrets.active(before.secrets(), services.clock().nowMs()).size();
        var targets = List.of(target(id, before), change("secret_count", active, secrets.size()));
        PlanRequest.of(call.request()).confirm(() -> new Plan("rotate_webhook_secret", targets));
        Webhook after = before.withSecrets(UUID.randomUUID(), secrets);
        var _ = orProblem(definitions.store(id, after, before, call.caller().caller()));
        send(call, 200, Map.of("secret", secrets.getFirst().text()));
    }

    private List<Secret> rotated(Webhook webhook, SecretRotation request) {
        Secret next =
                request.secret() == null
                        ? WebhookSecrets.generate()
                        : WebhookSecrets.parse(request.secret());
        return request.apply(webhook.secrets(), next, services.clock().nowMs());
    }

    private void delete(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        authorize(call, id, Operation.DELETE);
        Webhook webhook = existing(id);
        PlanRequest plan = PlanRequest.of(call.request());
        if (!plan.isDryRun() && owners.forward(call, id)) {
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
                .withEffects(() -> queues.deletion(call, name, id.topic(), id.group()));
    }

    /** The route table checks only the permission on the topic. */
    private static void authorize(HttpCall call, Webhook.Id id, Operation onGroup) {
        // A webhook would outlive the token, and ignore its restrictions.
        if (call.caller().scope() != null) {
            orProblem(
                    new Rejection(
                            ErrorCode.GROUP_AUTHORIZATION_FAILED,
                            "a browser token is not valid for webhooks: use a password or an API key"));
        }
        call.require(onGroup, ResourceKind.GROUP, id.group());
    }

    private @Nullable Webhook find(Webhook.Id id) {
        return orProblem(services.metadata().known()).access().webhooks().get(id);
    }

    private Webhook existing(Webhook.Id id) {
        Webhook webhook = find(id);
        if (webhook == null) {
            throw new ProblemException(
                    Problem.notFound(
                            "%s does not exist: create it, or list the webhooks at /topics/%s/webhooks"
                                    .formatted(id, id.topic())));
        }
        return webhook;
    }

    private static void send(HttpCall call, int status, Object body) throws IOException {
        call.json(status, JsonMapper.shared().writeValueAsBytes(body));
    }
}

package io.taffrail.gateway.rest.inbound;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.PlanRequest;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.inbound.InboundConfig;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.rest.queue.PlannedTopic;
import io.taffrail.gateway.rest.queue.QueueEndpoint;
import io.taffrail.gateway.rest.webhook.SecretRotation;
import io.taffrail.gateway.rest.write.WriteTarget;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.AccessChange.ChangeInbound;
import io.taffrail.kernel.access.Creator;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Plan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Authorizes and handles the requests under {@code /topics/{t}/inbound}. */
public final class InboundAdministration {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");
    private static final String ALL_TOPICS = "*";
    private static final long METADATA_WAIT_MS = 5_000;

    private final InboundServices services;
    private final InboundViews views;

    public InboundAdministration(InboundServices services, InboundIndex index, PeerClient peers) {
        this.services = services;
        this.views = new InboundViews(services, index, peers);
    }

    public void addTo(RouteServlet servlet) {
        servlet.on("inbound.list", forUsers((call, path) -> list(call, path.topic())));
        servlet.on(
                "inbound.describe",
                forUsers((call, path) -> send(call, 200, views.describe(call, existing(path)))));
        servlet.on("inbound.put", forUsers((call, path) -> put(call, id(path))));
        servlet.on("inbound.delete", forUsers((call, path) -> delete(call, existing(path))));
        servlet.on("inbound.rotate", forUsers((call, path) -> rotate(call, existing(path))));
        servlet.on("inbound.results", forUsers((call, path) -> results(call, existing(path))));
    }

    private static RouteServlet.Handler forUsers(RouteServlet.Handler handler) {
        return (call, path) -> {
            call.response().setHeader("Cache-Control", "no-store");
            // An endpoint would outlive the token, and ignore its restrictions.
            if (call.caller().scope() != null) {
                orProblem(
                        new Rejection(
                                ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                                "a browser token is not valid for inbound endpoints: use a password or an API key"));
            }
            handler.handle(call, path);
        };
    }

    private void list(HttpCall call, String topic) throws IOException {
        boolean isOfAll = topic.equals(ALL_TOPICS);
        if (isOfAll) {
            orProblem(call.caller().authenticationError());
        } else {
            call.require(Operation.DESCRIBE, ResourceKind.TOPIC, topic);
        }
        Access access = call.caller().now();
        var found =
                endpoints().values().stream()
                        .filter(each ->
                                isOfAll
                                        ? access.allows(
                                                Operation.DESCRIBE,
                                                ResourceKind.TOPIC,
                                                each.id().topic())
                                        : each.id().topic().equals(topic))
                        .map(each -> views.describe(call, each))
                        .toList();
        if (found.isEmpty() && !isOfAll) {
            var _ = orProblem(services.metadata().topic(topic));
        }
        send(call, 200, Map.of("endpoints", found));
    }

    private void results(HttpCall call, InboundEndpoint endpoint)
            throws IOException, InterruptedException {
        requireUnlessCreator(call, endpoint, Operation.READ);
        send(call, 200, views.results(call, endpoint));
    }

    private void put(HttpCall call, InboundEndpoint.Id id)
            throws IOException, InterruptedException {
        if (!NAME.matcher(id.name()).matches()) {
            throw new ProblemException(
                    Problem.badRequest(
                            "'%s' is not a valid endpoint name: use 1 to 64 letters, digits, '.', '_' and '-', starting with a letter or digit"
                                    .formatted(id.name())));
        }
        InboundEndpoint before = endpoints().get(id);
        requireChangeable(call, id, before);
        InboundChange change =
                QueueEndpoint.body(
                        services.pipeline().bodies(),
                        call,
                        JsonNode.class,
                        body -> InboundChange.ofPut(body, before));
        TopicDirectory topics = services.pipeline().topics();
        var topic =
                new WriteTarget(
                        topics,
                        id.topic(),
                        call.caller(),
                        () -> orProblem(topics.findOrCreate(id.topic(), call.caller())));
        if (!PlannedTopic.isAssumed(call)) {
            var _ = topic.checked();
        }
        InboundConfig config = InboundConfig.parse(change.settings());
        var defaults = new SenderDefaults(services);
        List<SenderDefaults.Raise> raises =
                before != null ? List.of() : defaults.plan(call.caller(), id.topic(), config);
        PlanRequest.of(call.request())
                .confirm(() ->
                        plan("put_inbound_endpoint", id, before, change)
                                .withEffects(() ->
                                        raises.stream()
                                                .map(SenderDefaults.Raise::effect)
                                                .toList()));
        var _ = topic.get();
        if (config.recognizesRetries()) {
            services.pipeline().prepareKeys();
        }
        defaults.apply(call.caller(), raises);
        apply(call, id, before, change);
    }

    private void rotate(HttpCall call, InboundEndpoint before)
            throws IOException, InterruptedException {
        requireChangeable(call, before.id(), before);
        InboundChange change =
                QueueEndpoint.body(
                        services.pipeline().bodies(),
                        call,
                        SecretRotation.class,
                        request ->
                                InboundChange.ofRotation(
                                        request, before, services.clock().nowMs()));
        PlanRequest.of(call.request())
                .confirm(() -> plan("rotate_inbound_secret", before.id(), before, change));
        apply(call, before.id(), before, change);
    }

    /** The caller becomes the creator, so a user cannot choose a secret that writes as another. */
    private void apply(
            HttpCall call,
            InboundEndpoint.Id id,
            @Nullable InboundEndpoint before,
            InboundChange change)
            throws IOException {
        var after =
                new InboundEndpoint(
                        id,
                        before == null ? UUID.randomUUID() : before.urlId(),
                        UUID.randomUUID(),
                        change.settings(),
                        new Creator(call.caller().caller(), services.clock().nowMs()),
                        change.secrets());
        store(call, id, after, before);
        boolean changesUrl =
                (before == null || !before.secrets().equals(after.secrets()))
                        && InboundConfig.parse(after.settings()).hasSecretInUrl();
        send(
                call,
                before == null ? 201 : 200,
                change.isGenerated() || changesUrl
                        ? views.withSecret(call, after)
                        : views.describe(call, after));
    }

    private void delete(HttpCall call, InboundEndpoint endpoint) {
        requireUnlessCreator(call, endpoint, Operation.ALTER_CONFIGS);
        PlanRequest.of(call.request())
                .confirm(() ->
                        new Plan(
                                        "delete_inbound_endpoint",
                                        List.of(target(endpoint.id(), endpoint)))
                                .withEffects(() ->
                                        List.of(
                                                new Effect(
                                                        "Its URL stops working, and a new endpoint gets another. The topic keeps its records.",
                                                        true))));
        store(call, endpoint.id(), null, endpoint);
        call.empty(204);
    }

    private void store(
            HttpCall call,
            InboundEndpoint.Id id,
            @Nullable InboundEndpoint after,
            @Nullable InboundEndpoint before) {
        var change = new ChangeInbound(id, after, before == null ? null : before.revision());
        var _ = orProblem(services.accounts().change(call.caller().caller(), change).join());
        var _ =
                services.metadata()
                        .await(
                                image -> !Objects.equals(image.access().inbound().get(id), before),
                                METADATA_WAIT_MS)
                        .join();
    }

    private void requireChangeable(
            HttpCall call, InboundEndpoint.Id id, @Nullable InboundEndpoint before) {
        orProblem(MirrorConfigs.writeRejection(services.metadata().image(), id.topic()));
        if (before != null) {
            requireUnlessCreator(call, before, Operation.ALTER_CONFIGS);
        }
    }

    private static void requireUnlessCreator(
            HttpCall call, InboundEndpoint endpoint, Operation operation) {
        if (!call.caller().caller().principal().equals(endpoint.creator().caller().principal())) {
            call.require(operation, ResourceKind.TOPIC, endpoint.id().topic());
        }
    }

    private Plan plan(
            String operation,
            InboundEndpoint.Id id,
            @Nullable InboundEndpoint before,
            InboundChange change) {
        Map<String, String> stored = before == null ? Map.of() : before.settings();
        List<Map<String, @Nullable Object>> targets = new ArrayList<>();
        targets.add(target(id, before));
        Stream.concat(stored.keySet().stream(), change.settings().keySet().stream())
                .distinct()
                .sorted()
                .filter(name -> !Objects.equals(stored.get(name), change.settings().get(name)))
                .forEach(name ->
                        targets.add(
                                Plan.target(
                                        "name",
                                        name,
                                        "before",
                                        stored.get(name),
                                        "after",
                                        change.settings().get(name))));
        if (before == null || !before.secrets().equals(change.secrets())) {
            targets.add(
                    Plan.target(
                            "name",
                            "secret_count",
                            "before",
                            before == null ? null : services.activeSecrets(before).size(),
                            "after",
                            change.secrets().size()));
        }
        return new Plan(operation, targets);
    }

    private Map<String, @Nullable Object> target(
            InboundEndpoint.Id id, @Nullable InboundEndpoint current) {
        TopicImage topic = services.metadata().image().topic(id.topic());
        return Plan.target(
                "topic_name",
                id.topic(),
                "topic_id",
                topic == null ? null : topic.id().toString(),
                "endpoint",
                id.name(),
                "revision",
                current == null ? null : current.revision().toString());
    }

    private static InboundEndpoint.Id id(RouteMatch path) {
        return new InboundEndpoint.Id(path.topic(), path.get("name"));
    }

    private Map<InboundEndpoint.Id, InboundEndpoint> endpoints() {
        return orProblem(services.metadata().known()).access().inbound();
    }

    private InboundEndpoint existing(RouteMatch path) {
        InboundEndpoint endpoint = endpoints().get(id(path));
        if (endpoint == null) {
            throw new ProblemException(
                    Problem.notFound(
                            "%s does not exist: create it, or list the endpoints at /topics/%s/inbound"
                                    .formatted(id(path), path.topic())));
        }
        return endpoint;
    }

    private static void send(HttpCall call, int status, Object body) throws IOException {
        call.json(status, JsonMapper.shared().writeValueAsBytes(body));
    }
}

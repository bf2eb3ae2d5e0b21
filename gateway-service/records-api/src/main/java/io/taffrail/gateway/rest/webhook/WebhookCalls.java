package io.taffrail.gateway.rest.webhook;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.clusterclient.WorkQueue;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.webhook.Outlet;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.gateway.webhook.WebhookWorkers;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** The steps that the routes of webhooks, of their targets and of their records share. */
public final class WebhookCalls {

    /** Longer than the timeout of a test request. */
    private static final Duration TIMEOUT = Duration.ofSeconds(25);

    private static final int BODY_BYTES_MAX = 256 * 1024;

    private final WebhookWorkers workers;
    private final PeerClient peers;
    private final BodyReader bodies;

    /** A request that this gateway must handle itself. */
    public record Owned(HttpCall call, Webhook webhook, Outlet outlet, byte[] body) {

        public Webhook.Id id() {
            return webhook.id();
        }
    }

    @FunctionalInterface
    public interface Handler {
        void handle(Owned request) throws IOException, InterruptedException;
    }

    public WebhookCalls(WebhookWorkers workers, PeerClient peers, BodyReader bodies) {
        this.workers = workers;
        this.peers = peers;
        this.bodies = bodies;
    }

    public WebhookWorkers workers() {
        return workers;
    }

    public WebhookServices services() {
        return workers.services();
    }

    static Webhook.Id id(RouteMatch path) {
        return new Webhook.Id(path.topic(), path.get("name"));
    }

    /** The route table checks only the permission on the topic. */
    static void authorize(HttpCall call, Webhook.Id id, Operation onGroup) {
        // A webhook would outlive the token, and ignore its restrictions.
        if (call.caller().scope() != null) {
            orProblem(
                    new Rejection(
                            ErrorCode.GROUP_AUTHORIZATION_FAILED,
                            "a browser token is valid only for the target of its key, and only if it names the webhook: use a password or an API key, or request a token with \"webhook\""));
        }
        call.require(onGroup, ResourceKind.GROUP, id.group());
    }

    /** For a request that needs READ on the group. */
    public Webhook authorized(HttpCall call, RouteMatch path) {
        authorize(call, id(path), Operation.READ);
        return existing(id(path));
    }

    @Nullable Webhook find(Webhook.Id id) {
        return orProblem(services().queues().metadata().known()).access().webhooks().get(id);
    }

    Webhook existing(Webhook.Id id) {
        if (find(id) == null) {
            // Another gateway may have created it a moment ago.
            var _ = services().queues().metadata().refresh().join();
        }
        if (!(find(id) instanceof Webhook webhook)) {
            throw new ProblemException(
                    Problem.notFound(
                            "%s does not exist: create it, or list the webhooks at /topics/%s/webhooks"
                                    .formatted(id, id.topic())));
        }
        return webhook;
    }

    /**
     * Handles the request on the webhook's gateway. It needs READ on the group, or a browser token
     * for the webhook, whose key the handler must check.
     */
    public void onOwner(HttpCall call, RouteMatch path, Handler handler)
            throws IOException, InterruptedException {
        call.response().setHeader("Cache-Control", "no-store");
        Webhook.Id id = id(path);
        if (!call.caller().hasTokenFor(id)) {
            authorize(call, id, Operation.READ);
        }
        Webhook webhook = existing(id);
        ToIntFunction<MetadataImage> owner = image -> WebhookWorkers.owner(id, image);
        String role = "it delivers " + id;
        if (call.method().equals("GET") || call.method().equals("DELETE")) {
            if (!peers.relay(call, owner, TIMEOUT, role)) {
                handler.handle(
                        new Owned(call, webhook, orProblem(workers.outlet(id)), new byte[0]));
            }
            return;
        }
        byte[] body = body(call);
        if (!peers.relay(call, body, owner, TIMEOUT, role)) {
            handler.handle(new Owned(call, webhook, orProblem(workers.outlet(id)), body));
        }
    }

    /** Forwards a request without a body to the webhook's gateway, unless that is this gateway. */
    boolean forward(HttpCall call, Webhook.Id id) throws IOException, InterruptedException {
        return peers.relay(
                call, image -> WebhookWorkers.owner(id, image), TIMEOUT, "it delivers " + id);
    }

    public byte[] body(HttpCall call) throws IOException, InterruptedException {
        try (Body body = bodies.readControl(call.request())) {
            if (body.bytes().length > BODY_BYTES_MAX) {
                throw new ProblemException(
                        Problem.tooLarge(
                                "the body has %d bytes, but the limit is %d: shorten it"
                                        .formatted(body.bytes().length, BODY_BYTES_MAX)));
            }
            return body.bytes();
        }
    }

    /** Rejects the request if the validation throws an {@link IllegalArgumentException}. */
    public static <T> T valid(Supplier<T> validation) {
        try {
            return validation.get();
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /** The record that a request to skip names. */
    public static WebhookRecordId recordOfQuery(HttpCall call) {
        String partition = call.query("partition", "");
        String offset = call.query("offset", "");
        if (!partition.matches("\\d{1,9}") || !offset.matches("\\d{1,18}")) {
            throw new ProblemException(
                    Problem.badRequest(
                            "partition is '%s' and offset is '%s': use the numbers of the failing_record"
                                    .formatted(partition, offset)));
        }
        return new WebhookRecordId(Integer.parseInt(partition), Long.parseLong(offset));
    }

    /** For a caller that is authorized. A browser token has no permission on the group. */
    public WorkQueue queue(HttpCall call, Webhook.Id id) {
        return orProblem(services().queues().directory())
                .of(id.topic(), id.group(), Access.unrestricted(call.caller().caller()));
    }

    public static void send(HttpCall call, int status, Object body) throws IOException {
        call.json(status, JsonMapper.shared().writeValueAsBytes(body));
    }
}

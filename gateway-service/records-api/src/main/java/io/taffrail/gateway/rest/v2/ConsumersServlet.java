package io.taffrail.gateway.rest.v2;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.consume.PullConsumer;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.consume.PullRejectedException;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.rest.peer.PathSegment;
import io.taffrail.gateway.rest.peer.PeerClient;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import java.io.IOException;

/** Creates REST consumers under {@code /consumers}, and locates them on this or another gateway. */
public final class ConsumersServlet extends RouteServlet {
    private static final long serialVersionUID = 1L;

    private final transient PullConsumers consumers;

    private final transient PeerGateways peers;
    private final transient BodyReader bodies;

    public ConsumersServlet(
            PullConsumers consumers,
            Subscriptions subscriptions,
            PeerClient peers,
            BodyReader bodies) {
        this.consumers = consumers;

        this.peers = new PeerGateways(subscriptions::image, peers);
        this.bodies = bodies;
        var endpoint = new ConsumerEndpoint(subscriptions);
        on("consumers.create", translating((call, path) -> create(call, path.group())));
        on(
                "consumers.delete",
                forwarding((call, path, _) -> {
                    consumers.delete(call.caller(), path.group(), path.get("instance"));
                    call.empty(204);
                }));
        onInstance(
                "consumers.subscription",
                (call, consumer, _) -> endpoint.subscription(call, consumer));
        onInstance("consumers.subscribe", endpoint::subscribe);
        onInstance(
                "consumers.unsubscribe",
                (call, consumer, _) -> {
                    consumer.unsubscribe();
                    call.empty(204);
                });
        onInstance(
                "consumers.assignments",
                (call, consumer, _) -> endpoint.assignments(call, consumer));
        onInstance("consumers.assign", endpoint::assign);
        onInstance("consumers.poll", (call, consumer, _) -> endpoint.records(call, consumer));
        onInstance("consumers.committed", endpoint::committed);
        onInstance("consumers.commit", endpoint::commit);
        onInstance("consumers.seek", endpoint::seek);
        onInstance("consumers.seek-to-beginning", endpoint.seekTo(new StartPosition.Earliest()));
        onInstance("consumers.seek-to-end", endpoint.seekTo(new StartPosition.Latest()));
    }

    /** Handles a request whose body has been read. */
    @FunctionalInterface
    interface BodyHandler<T> {
        void handle(HttpCall call, T target, byte[] body) throws IOException, InterruptedException;
    }

    @Override
    protected boolean supportsHead() {
        return false;
    }

    private void onInstance(String name, BodyHandler<PullConsumer> handler) {
        on(
                name,
                forwarding((call, path, body) -> {
                    try (var use =
                            consumers.use(call.caller(), path.group(), path.get("instance"))) {
                        handler.handle(call, use.consumer(), body);
                    }
                }));
    }

    private Handler forwarding(BodyHandler<RouteMatch> local) {
        return translating((call, path) -> {
            String name = path.get("instance");
            try (Body body = bodies.readRawControl(call.request())) {
                if (consumers.has(path.group(), name)
                        || !peers.forward(call, body.bytes(), path.group(), name)) {
                    local.handle(call, path, body.bytes());
                }
            }
        });
    }

    private static Handler translating(Handler handler) {
        return (call, path) -> {
            if (path.segments().contains("")) {
                throw new ProblemException(
                        Problem.notFound(call.path() + " has an empty group or instance name"));
            }
            try {
                handler.handle(call, path);
            } catch (PullRejectedException e) {
                if (e.reason() == PullRejectedException.Reason.UNKNOWN_INSTANCE) {
                    call.response().setHeader(PeerGateways.NOT_HERE, "1");
                }
                throw new ProblemException(PullProblems.of(e));
            }
        };
    }

    private void create(HttpCall call, String group) throws IOException, InterruptedException {
        ConsumerSettings settings;
        try (Body body = bodies.readRawControl(call.request())) {
            settings = ConsumerBody.read(call, body.bytes(), ConsumerSettings.class);
        }
        String name = settings.instanceName();
        var options = settings.options();
        if (name != null && !consumers.has(group, name) && peers.hasConsumer(call, group, name)) {
            throw PullConsumers.exists(group, name);
        }
        PullConsumer created = consumers.create(call.caller(), group, name, options);
        ConsumerEndpoint.send(call, new Created(created.name(), address(call, created)));
    }

    private record Created(
            @JsonProperty("instance_id") String name, @JsonProperty("base_uri") String address) {}

    /** The instance's URL as seen by the client, which may be behind a proxy. */
    private static String address(HttpCall call, PullConsumer consumer) {
        return ClientAddress.base(call.request())
                + "/consumers/"
                + PathSegment.of(consumer.group())
                + "/instances/"
                + PathSegment.of(consumer.name());
    }
}

package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.consume.PullConsumer;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.consume.PullRefused;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.ProxyErrors;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.gateway.rest.PathSegment;
import io.taffrail.gateway.rest.PeerClient;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Everything under {@code /consumers}: makes instances, finds them, here or on another gateway, and
 * turns what is refused into version 2's errors.
 */
public final class ConsumersServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;
    private static final Logger LOG = LoggerFactory.getLogger(ConsumersServlet.class);
    private static final Set<String> PARTITIONS = Set.of("partitions");

    private final transient PullConsumers consumers;
    private final transient ConsumerEndpoint endpoint;
    private final transient PeerGateways peers;
    private final transient BodyReader bodies;

    public ConsumersServlet(
            PullConsumers consumers,
            Subscriptions subscriptions,
            PeerClient peers,
            BodyReader bodies) {
        this.consumers = consumers;
        this.endpoint = new ConsumerEndpoint(subscriptions);
        this.peers = new PeerGateways(subscriptions::image, peers);
        this.bodies = bodies;
    }

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        try {
            route(new HttpCall(request, response));
        } catch (PullRefused e) {
            if (e.reason() == PullRefused.Reason.UNKNOWN_INSTANCE) {
                response.setHeader(PeerGateways.NOT_HERE, "1");
            }
            ProxyErrors.answer(request, response, PullProblems.of(e));
        } catch (ProblemException e) {
            ProxyErrors.answer(request, response, e.problem());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            ProxyErrors.answer(
                    request, response, Problem.overloaded("the gateway is shutting down"));
        } catch (IOException e) {
            // The client has gone, so there is no answer.
            LOG.debug(
                    "{} {} ended: {}", request.getMethod(), request.getRequestURI(), e.toString());
        } catch (RuntimeException e) {
            LOG.error("{} {} failed", request.getMethod(), request.getRequestURI(), e);
            ProxyErrors.answer(
                    request,
                    response,
                    new Problem(
                            500,
                            500,
                            "internal",
                            "Internal error",
                            "internal error in the gateway; see its log",
                            true));
        }
    }

    private void route(HttpCall call) throws IOException, InterruptedException {
        List<String> path = call.segments();
        boolean isInstance =
                path.size() >= 4
                        && path.get(2).equals("instances")
                        && !path.get(1).isEmpty()
                        && !path.get(3).isEmpty();
        if (path.size() == 2 && !path.get(1).isEmpty()) {
            allow(call, "POST");
            call.require(Operation.READ, ResourceKind.GROUP, path.get(1));
            create(call, path.get(1));
        } else if (isInstance) {
            instance(
                    call, path.get(1), path.get(3), String.join("/", path.subList(4, path.size())));
        } else {
            throw unknown(call);
        }
    }

    private void create(HttpCall call, String group) throws IOException, InterruptedException {
        Map<String, String> settings;
        try (Body body = bodies.read(call.request())) {
            settings = ConsumerBody.of(call, body.bytes(), ConsumerSettings.KNOWN).settings();
        }
        String given = settings.getOrDefault("name", settings.get("id"));
        String name = given == null || given.isEmpty() ? null : given;
        var options = ConsumerSettings.options(settings);
        if (name != null && !consumers.has(group, name) && peers.have(call, group, name)) {
            throw PullConsumers.exists(group, name);
        }
        PullConsumer made = consumers.create(call.caller(), group, name, options);
        var out = new JsonBytes(256);
        out.ascii("{\"instance_id\":").string(made.name());
        out.ascii(",\"base_uri\":").string(address(call, made)).raw((byte) '}');
        call.send(200, ConsumerEndpoint.MEDIA_TYPE, out.array(), out.size());
    }

    /** The instance's address as the client can reach it: behind a proxy, through the proxy. */
    private static String address(HttpCall call, PullConsumer consumer) {
        return ClientAddress.base(call.request())
                + "/consumers/"
                + PathSegment.of(consumer.group())
                + "/instances/"
                + PathSegment.of(consumer.name());
    }

    private void instance(HttpCall call, String group, String name, String what)
            throws IOException, InterruptedException {
        try (Body body = bodies.read(call.request())) {
            instance(call, group, name, what, body.bytes());
        }
    }

    private void instance(HttpCall call, String group, String name, String what, byte[] body)
            throws IOException, InterruptedException {
        if (!consumers.has(group, name) && peers.pass(call, body, group, name)) {
            return;
        }
        if (what.isEmpty()) {
            allow(call, "DELETE");
            consumers.delete(call.caller(), group, name);
            call.empty(204);
            return;
        }
        try (var use = consumers.use(call.caller(), group, name)) {
            instance(call, use.consumer(), what, body);
        }
    }

    private void instance(HttpCall call, PullConsumer consumer, String what, byte[] bytes)
            throws IOException, InterruptedException {
        switch (what) {
            case "subscription" -> {
                switch (call.method()) {
                    case "POST" ->
                            endpoint.subscribe(
                                    call,
                                    consumer,
                                    ConsumerBody.of(
                                            call, bytes, Set.of("topics", "topic_pattern")));
                    case "DELETE" -> {
                        consumer.unsubscribe();
                        call.empty(204);
                    }
                    default -> {
                        allow(call, "GET", "POST", "DELETE");
                        endpoint.subscription(call, consumer);
                    }
                }
            }
            case "assignments" -> {
                if (call.method().equals("POST")) {
                    endpoint.assign(call, consumer, ConsumerBody.of(call, bytes, PARTITIONS));
                } else {
                    allow(call, "GET", "POST");
                    endpoint.assignments(call, consumer);
                }
            }
            case "records" -> {
                allow(call, "GET");
                endpoint.records(call, consumer);
            }
            case "offsets" -> {
                if (call.method().equals("POST")) {
                    endpoint.commit(
                            call, consumer, ConsumerBody.of(call, bytes, Set.of("offsets")));
                } else {
                    allow(call, "GET", "POST");
                    endpoint.committed(call, consumer, ConsumerBody.of(call, bytes, PARTITIONS));
                }
            }
            case "positions" -> {
                allow(call, "POST");
                endpoint.seek(
                        call,
                        consumer,
                        ConsumerBody.of(call, bytes, Set.of("offsets", "timestamps")));
            }
            case "positions/beginning" -> {
                allow(call, "POST");
                endpoint.seek(
                        call,
                        consumer,
                        ConsumerBody.of(call, bytes, PARTITIONS),
                        new StartPosition.Earliest());
            }
            case "positions/end" -> {
                allow(call, "POST");
                endpoint.seek(
                        call,
                        consumer,
                        ConsumerBody.of(call, bytes, PARTITIONS),
                        new StartPosition.Latest());
            }
            default -> throw unknown(call);
        }
    }

    /** GET does not stand for HEAD here: it is no reading that can be done twice. */
    private static void allow(HttpCall call, String... methods) {
        if (List.of(methods).contains(call.method())) {
            return;
        }
        String allowed = String.join(", ", methods);
        call.response().setHeader("Allow", allowed);
        throw new ProblemException(
                new Problem(
                        405,
                        405,
                        "method-not-allowed",
                        "Method not allowed",
                        call.method() + " is not allowed on this resource: use " + allowed,
                        false));
    }

    private static ProblemException unknown(HttpCall call) {
        return new ProblemException(
                Problem.notFound(
                        "no endpoint at "
                                + call.path()
                                + ": see /openapi.json for the available endpoints"));
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteServlet;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.rest.queue.QueueEndpoint.WorkerSockets;
import io.taffrail.gateway.rest.read.SubscribeQuery;
import io.taffrail.gateway.rest.write.RequestDelays;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.tomcat.RawConnection;
import io.taffrail.kernel.fault.Rejection;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;

/** Upgrades HTTP requests to sockets with a session, or responds with an HTTP error. */
public final class SocketUpgrades implements WorkerSockets {

    private static final List<Subprotocol> BOTH = List.of(Subprotocol.JSON_V1, Subprotocol.BIN_V1);

    private final SocketServices services;
    private final OpenSockets sockets;

    public SocketUpgrades(SocketServices services, OpenSockets sockets) {
        this.services = services;
        this.sockets = sockets;
    }

    /** Adds the handlers of the sockets under {@code /topics}. */
    public void addTo(RouteServlet topics) {
        topics.on("socket.subscribe", (call, path) -> subscribe(call, path.topic()));
        topics.on("socket.produce", (call, path) -> produce(call, path.topic()));
    }

    private void produce(HttpCall call, String topic) throws IOException, ServletException {
        if (RequestDelays.areIn(call)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "a socket has no delay of its own: use mode=record, and give each record a deliver_after or deliver_at field"));
        }
        ProduceAcks acks = acks(call);
        CallerAccess caller = call.caller();
        boolean isEnvelope = call.flag("envelope") || "record".equals(call.query("mode"));
        upgrade(
                call,
                socket ->
                        new TopicProduceSession(socket, services, caller, topic, acks, isEnvelope));
    }

    private void subscribe(HttpCall call, String topics) throws IOException, ServletException {
        // One record per frame is easiest to read; clients choose larger frames with batch.
        Framing framing = call.query("batch") == null ? Framing.FRAME : Framing.ELEMENT;
        Subprotocol subprotocol = Handshake.subprotocol(call, BOTH);
        SubscribeOptions options =
                SubscribeQuery.parse(
                        call,
                        topics,
                        framing,
                        "latest",
                        SubscribeOptions.BATCH_MAX_DEFAULT,
                        services.clock().nowMs());
        GroupOptions group = SubscribeQuery.group(call);
        CallerAccess caller = call.caller();
        if (subprotocol == Subprotocol.BIN_V1 && !options.isAsStored()) {
            throw new ProblemException(Problem.badRequest(OperationsSession.AS_STORED));
        }
        var partitions =
                services.subscriptions().partitions(options.permission(), options.partitions());
        if (partitions instanceof CallResult.Failure<?>(Rejection why)) {
            throw new ProblemException(Problem.of(why));
        }
        long credit = call.longNumber("credit", Credit.UNLIMITED, 0, Long.MAX_VALUE);
        var first = new Command.Subscribe("", options, group, credit, Credit.UNLIMITED);
        sockets.requireCapacity();
        // Before the handshake, so that the client receives every record that is written after it.
        CallResult<ReaderStart> start = first.resolve(services.groups());
        open(
                call,
                subprotocol,
                socket ->
                        new OperationsSession(socket, services, caller, subprotocol, first)
                                .startingAt(start));
    }

    @Override
    public void upgradeWorker(
            HttpCall call, String topic, String group, QueueWorker.Options options)
            throws IOException, ServletException {
        CallerAccess caller = call.caller();
        var first = new Command.Work("", topic, group, options, Credit.UNLIMITED);
        upgrade(
                call,
                socket ->
                        new OperationsSession(
                                socket, services, caller, Subprotocol.JSON_V1, first));
    }

    /** {@code /ws}: the client subscribes with command frames. */
    public void upgradeMultiplexed(HttpCall call) throws IOException, ServletException {
        Subprotocol subprotocol = Handshake.subprotocol(call, BOTH);
        CallerAccess caller = call.caller();
        open(
                call,
                subprotocol,
                socket -> new OperationsSession(socket, services, caller, subprotocol, null));
    }

    /** Opens a socket only to close it, with 4000 plus the problem's status. */
    public void reject(HttpCall call, Problem problem) throws IOException, ServletException {
        open(
                call,
                Handshake.subprotocol(call, BOTH),
                socket -> new RejectedSession(socket, problem));
    }

    /** Opens a socket for a session that supports only JSON. */
    public void upgrade(HttpCall call, Function<Socket, Session> session)
            throws IOException, ServletException {
        open(call, Handshake.subprotocol(call, List.of(Subprotocol.JSON_V1)), session);
    }

    private void open(HttpCall call, Subprotocol subprotocol, Function<Socket, Session> session)
            throws IOException, ServletException {
        sockets.requireCapacity();
        Handshake.accept(call, subprotocol);
        call.response().setStatus(HttpServletResponse.SC_SWITCHING_PROTOCOLS);
        RawConnection.takeOver(
                connection -> UpgradedConnection.open(connection, session, sockets, services));
    }

    private static ProduceAcks acks(HttpCall call) {
        String text = call.query("acks", "all");
        ProduceAcks acks = ProduceAcks.parse(text);
        if (acks == null) {
            throw new ProblemException(
                    Problem.badRequest("unknown acks=" + text + ": use all, 1 or 0"));
        }
        return acks;
    }
}

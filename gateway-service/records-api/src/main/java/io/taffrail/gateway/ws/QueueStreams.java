package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.queue.QueueServices;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.kernel.fault.Rejection;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The queue subscriptions of one socket. Commands arrive on the socket's input thread. */
final class QueueStreams {

    private static final Logger LOG = LoggerFactory.getLogger(QueueStreams.class);

    /** Above this many pending settlements, the socket stops reading input. */
    private static final int SETTLEMENTS_MAX = 256;

    private final Socket socket;
    private final NoticeQueue notices;
    private final QueueServices services;
    private final CallerAccess caller;
    private final ConcurrentHashMap<String, QueueStream> running = new ConcurrentHashMap<>();
    private final Semaphore settlements = new Semaphore(SETTLEMENTS_MAX);

    QueueStreams(Socket socket, NoticeQueue notices, QueueServices services, CallerAccess caller) {
        this.socket = socket;
        this.notices = notices;
        this.services = services;
        this.caller = caller;
    }

    boolean has(String id) {
        return running.containsKey(id);
    }

    int size() {
        return running.size();
    }

    /**
     * @param isOnlyPurpose whether the socket closes when the subscription fails
     */
    void start(Command.Work command, boolean isOnlyPurpose, boolean isBinary) {
        String id = command.id();
        if (isBinary) {
            send(invalid(id, "bin.v1 cannot carry receipts: offer json.v1.taffrail.io"));
            return;
        }
        switch (QueueWorker.open(
                services, caller, command.topic(), command.group(), command.options().limit())) {
            case CallResult.Failure<?>(Rejection why) -> fail(id, why, isOnlyPurpose);
            case CallResult.Success<QueueWorker>(QueueWorker worker) ->
                    start(command, worker, isOnlyPurpose);
        }
    }

    private void start(Command.Work command, QueueWorker worker, boolean isOnlyPurpose) {
        String id = command.id();
        var stream = new QueueStream(socket, services, caller, command, worker);
        running.put(id, stream);
        // The pong lifts the limit on a new socket's output.
        socket.beginSubscription(false);
        send(
                ServerFrames.begin("subscribed", id)
                        .ascii(",\"group\":")
                        .string(command.group())
                        .ascii("}"));
        CompletableFuture<Void> ended = services.streams().opened(stream::stop);
        Thread.ofVirtual().name("queue").start(() -> run(id, stream, isOnlyPurpose, ended));
        if (socket.isClosed()) {
            stream.stop();
        }
    }

    private void run(
            String id, QueueStream stream, boolean isOnlyPurpose, CompletableFuture<Void> ended) {
        try {
            Rejection error = stream.run();
            if (error != null && running.remove(id, stream)) {
                fail(id, error, isOnlyPurpose);
            }
        } catch (IOException | InterruptedException e) {
            socket.disconnect();
        } catch (RuntimeException e) {
            LOG.error("a queue subscription failed", e);
            socket.disconnect();
        } finally {
            running.remove(id, stream);
            stream.releaseUnsettled();
            ended.complete(null);
        }
    }

    /** Returns false if the command does not address a queue subscription. */
    boolean handle(Command command) {
        String id = command.id();
        QueueStream stream = running.get(id);
        if (stream == null) {
            return false;
        }
        switch (command) {
            case Command.Settle settle -> settle(id, stream, settle.settlement());
            case Command.Grant grant -> stream.grant(grant.records(), grant.bytes());
            case Command.Pause _ -> stream.setPaused(true);
            case Command.Resume _ -> stream.setPaused(false);
            case Command.Unsubscribe _ -> {
                running.remove(id);
                stream.stop();
                send(ServerFrames.done("unsubscribed", id));
            }
            case Command.Ack _, Command.Seek _ ->
                    send(
                            invalid(
                                    id,
                                    "a queue has no position: settle its records with \"receipts\""));
            default -> {
                return false;
            }
        }
        return true;
    }

    private void settle(String id, QueueStream stream, Settlement settlement) {
        settlements.acquireUninterruptibly();
        var _ =
                stream.settle(settlement)
                        .whenComplete((_, _) -> settlements.release())
                        .thenAccept(results -> {
                            JsonBytes frame =
                                    ServerFrames.begin(settlement.kind().responseType(), id);
                            notices.send(
                                    settlement.appendResults(frame.ascii(","), results).ascii("}"));
                        });
    }

    /** The error for receipts whose id is not that of a queue subscription. */
    static JsonBytes unknown(String id) {
        return ServerFrames.error(
                id,
                Problem.notFound(
                        "\"%s\" is not a queue subscription: send receipts with the id of their subscription"
                                .formatted(id)));
    }

    void wakeAll() {
        running.values().forEach(QueueStream::wake);
    }

    void stopAll() {
        running.values().forEach(QueueStream::stop);
    }

    private static JsonBytes invalid(String id, String detail) {
        return ServerFrames.error(id, Problem.badRequest(detail));
    }

    private void fail(String id, Rejection why, boolean isOnlyPurpose) {
        Problem problem = Problem.of(why);
        send(ServerFrames.error(id, problem));
        if (isOnlyPurpose) {
            socket.close(CloseCode.ofStatus(problem.status()), problem.title());
        }
    }

    private void send(JsonBytes frame) {
        try {
            socket.send(frame);
        } catch (IOException e) {
            socket.disconnect();
        }
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.produce.Backpressure;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Produces the records in a socket's frames. Owned by the socket's input thread. */
final class SocketProducer {

    /**
     * The limit of one socket, so that its waiting transactions leave memory for those of others.
     */
    private static final int WAITING_BYTES_MAX = 256 * 1024;

    private final Semaphore waitingBytes = new Semaphore(WAITING_BYTES_MAX);
    private final Socket socket;
    private final SocketServices services;
    private final CallerAccess caller;
    private volatile @Nullable Replies replies;

    SocketProducer(Socket socket, SocketServices services, CallerAccess caller) {
        this.socket = socket;
        this.services = services;
        this.caller = caller;
    }

    void produce(Command.Produce command) {
        produce(command.id(), command.topic(), command.records(), command.acks());
    }

    /** Blocks the socket's input while the client sends faster than it can or may write. */
    void produce(String id, String topic, List<NewRecord> records, ProduceAcks acks) {
        if (!awaitTurn()) {
            return;
        }
        switch (services.pipeline().topics().findOrCreate(topic, caller)) {
            case CallResult.Failure<TopicImage>(Rejection why) -> reject(id, Problem.of(why));
            case CallResult.Success<TopicImage>(TopicImage found) ->
                    replies()
                            .add(
                                    id,
                                    records,
                                    services.pipeline().send(caller, found, records, acks));
        }
    }

    /** The error keeps its place among the responses: a client without ids matches by position. */
    void reject(String id, Problem problem) {
        replies().add(ServerFrames.error(id, problem));
    }

    /**
     * @return false if the socket is closing, so that the frame is neither written nor answered
     */
    private boolean awaitTurn() {
        var backpressure =
                new Backpressure(
                        services.producer(), caller, this::awaitResponses, socket::acceptsMessages);
        backpressure.awaitQuota();
        try {
            backpressure.awaitMemory();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            socket.disconnect();
        }
        return socket.acceptsMessages();
    }

    /** Blocks the socket's input until there is memory for the records. */
    void transact(Command.Transact command, SocketTransactions members) {
        if (!awaitTurn()) {
            return;
        }
        long bytes = command.write().weightBytes();
        int permits = (int) Math.min(bytes, WAITING_BYTES_MAX);
        waitingBytes.acquireUninterruptibly(permits);
        ReservedMemory reserved;
        try {
            reserved = services.pipeline().bodies().memory().atomic().takeInProgress(2 * bytes);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            socket.disconnect();
            return;
        }
        ExpandedRecords expanded = services.pipeline().expandedRecords();
        Runnable release =
                () -> {
                    expanded.close();
                    reserved.close();
                    waitingBytes.release(permits);
                };
        try {
            replies().add(submit(command, members, expanded).whenComplete((_, _) -> release.run()));
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    private CompletableFuture<JsonBytes> submit(
            Command.Transact command, SocketTransactions members, ExpandedRecords expanded) {
        String id = command.id();
        return switch (services.validator().admit(caller, command.write(), expanded)) {
            case CallResult.Failure<AtomicWrite>(Rejection why) ->
                    members.write(
                                    command.write(),
                                    _ -> CompletableFuture.completedFuture(CallResult.failure(why)))
                            .thenApply(_ -> ServerFrames.error(id, why));
            case CallResult.Success<AtomicWrite>(AtomicWrite write) -> {
                caller.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
                yield members.write(write, services.transactions()::write)
                        .thenApply(result ->
                                result.fold(
                                        positions ->
                                                ServerFrames.committed(
                                                        id, command.write().records(), positions),
                                        why -> ServerFrames.error(id, why)));
            }
        };
    }

    private Replies replies() {
        Replies known = replies;
        if (known == null) {
            known = new Replies(socket);
            replies = known;
        }
        return known;
    }

    /** The socket has closed. */
    void stop() {
        if (replies != null) {
            replies.stop();
        }
    }

    /** Blocks until no response is pending, or the socket has closed. Any thread. */
    void awaitResponses() throws InterruptedException {
        Replies due = replies;
        if (due != null) {
            due.awaitSent();
        }
    }
}

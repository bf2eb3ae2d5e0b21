package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.produce.Backpressure;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.rest.write.FrameKey;
import io.taffrail.gateway.rest.write.KeyedFrame;
import io.taffrail.gateway.rest.write.KeyedSender;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TopicRecord;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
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
    private final Collection<SocketSubscription> running;
    private @Nullable SocketTransactions transactions;
    private volatile @Nullable Replies replies;

    /**
     * @param running a view of the socket's subscriptions
     */
    SocketProducer(
            Socket socket,
            SocketServices services,
            CallerAccess caller,
            Collection<SocketSubscription> running) {
        this.running = running;
        this.socket = socket;
        this.services = services;
        this.caller = caller;
    }

    /** Created on demand, because most sockets only read. */
    SocketTransactions transactions() {
        if (transactions == null) {
            transactions = new SocketTransactions(running);
        }
        return transactions;
    }

    /** Blocks the socket's input while the client sends faster than it can or may write. */
    void produce(Command.Produce command) {
        String id = command.id();
        String topic = command.topic();
        List<NewRecord> records = command.records();
        if (!awaitTurn()) {
            return;
        }
        switch (services.pipeline().topics().findOrCreate(topic, caller)) {
            case CallResult.Failure<TopicImage>(Rejection why) -> reject(id, Problem.of(why));
            case CallResult.Success<TopicImage>(TopicImage found) when command.key() != null ->
                    writeAtomically(
                            new Atomic(id, AtomicWrite.of(topic, records), command.key(), found));
            case CallResult.Success<TopicImage>(TopicImage found) ->
                    replies()
                            .add(
                                    id,
                                    records,
                                    services.pipeline()
                                            .send(caller, found, records, command.acks()));
        }
    }

    /** The error keeps its place among the responses: a client without ids matches by position. */
    void reject(String id, Problem problem) {
        replies().add(ServerFrames.error(id, problem));
    }

    /** Waits until the error is sent, so that such frames need no reserved memory. */
    void reject(Command.InvalidWrite frame) {
        JsonBytes error = ServerFrames.error(frame.id(), Problem.badRequest(frame.why()));
        if (frame.offsets() instanceof AtomicWrite offsets) {
            replies()
                    .add(
                            fail(offsets, new Rejection(ErrorCode.INVALID_REQUEST, frame.why()))
                                    .thenApply(_ -> error));
        } else {
            replies().add(error);
        }
        try {
            awaitResponses();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            socket.disconnect();
        }
        if (frame.offsets() == null && running.stream().anyMatch(each -> each.group() != null)) {
            // Any later commit could skip the frame's records.
            socket.close(CloseCode.MALFORMED, "the offsets of a member's transaction are invalid");
        }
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

    void transact(Command.Transact command) {
        if (awaitTurn()) {
            writeAtomically(new Atomic(command.id(), command.write(), command.key(), null));
        }
    }

    /**
     * A frame that is written in a transaction.
     *
     * @param topic that of a produce frame; null for a transaction frame
     */
    private record Atomic(
            String id, AtomicWrite write, @Nullable FrameKey key, @Nullable TopicImage topic) {}

    /** Blocks the socket's input until there is memory for the records. */
    private void writeAtomically(Atomic frame) {
        long bytes = frame.write().weightBytes();
        int copies = frame.key() == null ? 2 : WritePipeline.HEAP_PER_STORED_BYTE;
        int permits = (int) Math.min(bytes, WAITING_BYTES_MAX);
        waitingBytes.acquireUninterruptibly(permits);
        ReservedMemory reserved;
        try {
            reserved =
                    services.pipeline().bodies().memory().atomic().takeInProgress(copies * bytes);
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
            replies().add(submit(frame, expanded).whenComplete((_, _) -> release.run()));
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    private CompletableFuture<JsonBytes> submit(Atomic frame, ExpandedRecords expanded) {
        FrameKey key = frame.key();
        TopicImage topic = frame.topic();
        AtomicWrite requested = key == null ? frame.write() : key.seeded(caller, frame.write());
        CallResult<AtomicWrite> validated =
                topic == null
                        ? services.validator().admit(caller, requested, expanded)
                        : services.validator()
                                .admit(
                                        caller,
                                        topic,
                                        requested.records().stream()
                                                .map(TopicRecord::record)
                                                .toList(),
                                        expanded);
        var result =
                key == null
                        ? write(requested, validated)
                        : writeOnce(
                                requested,
                                validated,
                                services.pipeline().keyedFrame(caller, key, topic, requested));
        String type = topic == null ? "committed" : "produced";
        return result.thenApply(outcome ->
                outcome.fold(
                        written ->
                                ServerFrames.written(
                                        type, frame.id(), requested.records(), written),
                        why -> ServerFrames.error(frame.id(), KeyedSender.problem(why))));
    }

    /** An invalid frame also takes its turn, so that later ones do not commit offsets past it. */
    private CompletableFuture<CallResult<Written>> fail(AtomicWrite requested, Rejection why) {
        return transactions()
                .write(requested, _ -> failure(why), SocketProducer::failure)
                .thenCompose(_ -> failure(why));
    }

    private CompletableFuture<CallResult<Written>> write(
            AtomicWrite requested, CallResult<AtomicWrite> validated) {
        return switch (validated) {
            case CallResult.Failure<AtomicWrite>(Rejection why) -> fail(requested, why);
            case CallResult.Success<AtomicWrite>(AtomicWrite write) -> {
                caller.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
                yield transactions().write(write, this::writeInPool, SocketProducer::failure);
            }
        };
    }

    private CompletableFuture<CallResult<Written>> writeInPool(AtomicWrite write) {
        return services.transactions()
                .write(write)
                .thenApply(result -> result.map(positions -> new Written(false, positions)));
    }

    private CompletableFuture<CallResult<Written>> writeOnce(
            AtomicWrite requested, CallResult<AtomicWrite> validated, KeyedFrame keyed) {
        return validated.fold(
                write -> transactions().write(write, keyed::write, keyed::replayOr),
                why ->
                        transactions()
                                .write(
                                        requested,
                                        _ -> keyed.replayInvalid(why),
                                        _ -> keyed.replayInvalid(why)));
    }

    private static CompletableFuture<CallResult<Written>> failure(Rejection why) {
        return CompletableFuture.completedFuture(CallResult.failure(why));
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

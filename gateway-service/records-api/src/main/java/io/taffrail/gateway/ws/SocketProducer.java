package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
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
        switch (services.pipeline().topics().findOrCreate(command.topic(), caller)) {
            case CallResult.Failure<TopicImage> rejected -> {
                try {
                    socket.send(ServerFrames.error(command.id(), rejected.rejected()));
                } catch (IOException e) {
                    socket.disconnect();
                }
            }
            case CallResult.Success<TopicImage> given -> {
                var deliveries =
                        services.pipeline()
                                .send(caller, given.value(), command.records(), command.acks());
                replies().add(command.id(), command.records(), deliveries);
            }
        }
    }

    /** Blocks the socket's input until there is memory for the records. */
    void transact(Command.Transact command, SocketTransactions members) {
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
        Rejection overQuota = caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
        CallResult<AtomicWrite> admitted =
                overQuota == null
                        ? services.validator().admit(caller, command.write(), expanded)
                        : CallResult.failure(overQuota);
        return switch (admitted) {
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
                                                        id, write.records(), positions),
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

    /**
     * Runs the task after the currently pending responses. May be called from any thread that can
     * block.
     */
    void afterResponses(Runnable task) {
        Replies due = replies;
        if (due == null) {
            task.run();
        } else {
            due.then(task);
        }
    }
}

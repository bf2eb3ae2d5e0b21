package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Produces the records in a socket's frames. Owned by the socket's input thread. */
final class SocketProducer {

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

    void transact(Command.Transact command, SocketTransactions members) {
        Rejection overQuota = caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
        ExpandedRecords expanded = services.pipeline().expandedRecords();
        CallResult<AtomicWrite> admitted =
                overQuota == null
                        ? services.validator().admit(caller, command.write(), expanded)
                        : CallResult.failure(overQuota);
        switch (admitted) {
            case CallResult.Failure<AtomicWrite>(Rejection why) -> {
                expanded.close();
                replies()
                        .add(
                                members.write(
                                                command.write(),
                                                _ ->
                                                        CompletableFuture.completedFuture(
                                                                CallResult.failure(why)))
                                        .thenApply(_ -> ServerFrames.error(command.id(), why)));
            }
            case CallResult.Success<AtomicWrite>(AtomicWrite write) -> {
                caller.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
                replies()
                        .add(
                                members.write(write, services.transactions()::write)
                                        .whenComplete((_, _) -> expanded.close())
                                        .thenApply(response ->
                                                switch (response) {
                                                    case CallResult.Success<RecordPositions>(
                                                                    RecordPositions positions) ->
                                                            ServerFrames.committed(
                                                                    command.id(),
                                                                    write.records(),
                                                                    positions);
                                                    case CallResult.Failure<RecordPositions>(
                                                                    Rejection why) ->
                                                            ServerFrames.error(command.id(), why);
                                                }));
            }
        }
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

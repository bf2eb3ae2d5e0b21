package io.taffrail.gateway.ws;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.rest.write.ExpandedRecords;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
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
            case Answer.Refused<TopicImage> refused -> {
                try {
                    socket.send(ServerFrames.error(command.id(), refused.rejected()));
                } catch (IOException e) {
                    socket.disconnect();
                }
            }
            case Answer.Given<TopicImage> given -> {
                var deliveries =
                        services.pipeline()
                                .send(caller, given.value(), command.records(), command.acks());
                replies().add(command.id(), command.records(), deliveries);
            }
        }
    }

    void transact(Command.Transact command, SocketTransactions members) {
        Rejected overQuota = caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
        ExpandedRecords expanded = services.pipeline().expandedRecords();
        Answer<AtomicWrite> admitted =
                overQuota == null
                        ? services.admission().admit(caller, command.asked(), expanded)
                        : Answer.refused(overQuota);
        switch (admitted) {
            case Answer.Refused<AtomicWrite>(Rejected why) -> {
                expanded.close();
                replies()
                        .add(
                                members.write(
                                                command.asked(),
                                                _ ->
                                                        CompletableFuture.completedFuture(
                                                                Answer.refused(why)))
                                        .thenApply(_ -> ServerFrames.error(command.id(), why)));
            }
            case Answer.Given<AtomicWrite>(AtomicWrite write) -> {
                caller.uses(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
                replies()
                        .add(
                                members.write(write, services.transactions()::write)
                                        .whenComplete((_, _) -> expanded.close())
                                        .thenApply(answer ->
                                                switch (answer) {
                                                    case Answer.Given<Places>(Places places) ->
                                                            ServerFrames.committed(
                                                                    command.id(),
                                                                    write.records(),
                                                                    places);
                                                    case Answer.Refused<Places>(Rejected why) ->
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

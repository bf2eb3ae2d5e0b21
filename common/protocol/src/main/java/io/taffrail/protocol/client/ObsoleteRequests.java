package io.taffrail.protocol.client;

import io.taffrail.kernel.balance.JoinedNode;
import io.taffrail.kernel.metadata.Duty;
import io.taffrail.kernel.metadata.DutyWatch;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/**
 * Fails the requests that the metadata has made obsolete, so that their senders can turn to the
 * successor. A silent machine closes no connection, so they would otherwise wait for their
 * timeouts. Thread-safe.
 */
final class ObsoleteRequests {

    private final Transport transport;
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private final DutyWatch duties = new DutyWatch(() -> image);

    ObsoleteRequests(Transport transport) {
        this.transport = transport;
    }

    /** The connection stays open, because other requests on it may still be needed. */
    <T> CompletableFuture<T> during(Duty duty, Supplier<CompletableFuture<T>> request) {
        if (duty.hasEnded(image)) {
            return CompletableFuture.failedFuture(replaced(duty));
        }
        var result = new CompletableFuture<T>();
        CompletableFuture<T> sent = request.get();
        DutyWatch.Entry entry = duties.watch(duty, () -> fail(result, duty));
        sent.whenComplete((response, failure) -> {
            entry.close();
            if (failure == null) {
                result.complete(response);
            } else {
                result.completeExceptionally(failure);
            }
        });
        return result;
    }

    /**
     * The callbacks must not run on the thread that applies metadata, which also sends the
     * heartbeats.
     */
    private void fail(CompletableFuture<?> result, Duty duty) {
        try {
            transport.eventLoop().execute(() -> result.completeExceptionally(replaced(duty)));
        } catch (RejectedExecutionException stopped) {
            result.completeExceptionally(replaced(duty));
        }
    }

    private static NodeUnavailable replaced(Duty duty) {
        return new NodeUnavailable(
                "node " + duty.nodeId() + " was fenced or replaced before it responded", null);
    }

    /** Call it from one thread, with the images in order. */
    void follow(MetadataImage next) {
        MetadataImage before = image;
        image = next;
        duties.check();
        for (NodeImage node : before.nodes()) {
            // A broker and a gateway in one process share their connections.
            if (!node.fenced()
                    && isGone(node, next)
                    && JoinedNode.sibling(before, node).stream()
                            .allMatch(each -> isGone(each, next))
                    && node.endpoint(Endpoint.KAFKA) instanceof Endpoint at) {
                transport.disconnect(new NodeAddress(at.host(), at.port()));
            }
        }
    }

    private static boolean isGone(NodeImage node, MetadataImage image) {
        NodeImage now = image.node(node.id());
        return now == null || now.fenced() || now.epoch() != node.epoch();
    }
}

package io.taffrail.protocol.api;

import io.taffrail.protocol.link.ControllerLink;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * Allocates producer ids for this node's clients from blocks that the controller assigns, so that
 * ids are unique in the cluster. The rest of a block is lost when the node stops, which is harmless
 * with 2^63 ids.
 */
public final class ProducerIdAllocator {

    private static final long TIMEOUT_MS = 5_000;

    private final int nodeId;
    private final ControllerLink link;
    private final Queue<CompletableFuture<Long>> waiting = new ArrayDeque<>();
    private long nextId;
    private long endId;
    private boolean isRequesting;

    public ProducerIdAllocator(int nodeId, ControllerLink link) {
        this.nodeId = nodeId;
        this.link = link;
    }

    /** Completes with a new id, or fails if the controller does not provide a block. */
    public synchronized CompletableFuture<Long> next() {
        if (nextId < endId) {
            return CompletableFuture.completedFuture(nextId++);
        }
        var pending = new CompletableFuture<Long>();
        waiting.add(pending);
        if (!isRequesting) {
            isRequesting = true;
            requestBlock();
        }
        return pending;
    }

    private void requestBlock() {
        var request =
                new AllocateProducerIdsRequestData()
                        .setBrokerId(nodeId)
                        .setBrokerEpoch(link.nodeEpoch());
        link.send(request, TIMEOUT_MS, AllocateProducerIdsResponseData.class)
                .whenComplete((response, failure) -> {
                    if (failure != null) {
                        failAll(failure);
                    } else if (response.errorCode() != Errors.NONE.code()) {
                        failAll(Errors.forCode(response.errorCode()).exception());
                    } else {
                        onBlock(response.producerIdStart(), response.producerIdLen());
                    }
                });
    }

    private void onBlock(long firstId, int count) {
        synchronized (this) {
            nextId = firstId;
            endId = firstId + count;
            isRequesting = false;
            while (nextId < endId && !waiting.isEmpty()) {
                waiting.remove().complete(nextId++);
            }
            if (!waiting.isEmpty()) {
                isRequesting = true;
                requestBlock();
            }
        }
    }

    private synchronized void failAll(Throwable failure) {
        isRequesting = false;
        while (!waiting.isEmpty()) {
            waiting.remove().completeExceptionally(failure);
        }
    }
}

package io.taffrail.protocol.server;

import java.util.OptionalLong;
import java.util.function.IntConsumer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * Stops the pipelining of a Java producer whose requests have many batches. By default, it has
 * 2,048 buffers, and a batch takes one however small it is. With thousands of partitions, five
 * requests hold nearly all of them, and few batches get a second record. If its socket blocks, the
 * batches fill instead. Owned by the event loop.
 */
final class WideRequests {

    /** Five such requests exceed those buffers. Smaller ones are faster if they are pipelined. */
    private static final int BATCHES_MIN = 410;

    /** Kafka's socket.receive.buffer.bytes. The kernel's own choice holds several requests. */
    private static final int RECEIVE_BUFFER_BYTES = 100 * 1024;

    /** From further away, that buffer would limit the bandwidth. */
    private static final long ROUND_TRIP_US_MAX = 1_000;

    private final IntConsumer setReceiveBuffer;
    private boolean applies;
    private boolean hasSmallBuffer;
    private boolean isLastWide;

    WideRequests(IntConsumer setReceiveBuffer) {
        this.setReceiveBuffer = setReceiveBuffer;
    }

    void onPeerKnown(PeerName peer, OptionalLong roundTripUs) {
        applies = peer.isJavaClient() && roundTripUs.orElse(Long.MAX_VALUE) <= ROUND_TRIP_US_MAX;
    }

    void onRequest(ApiMessage request) {
        int batches = 0;
        if (applies && request instanceof ProduceRequestData produce) {
            for (var topic : produce.topicData()) {
                batches += topic.partitionData().size();
            }
        }
        isLastWide = batches >= BATCHES_MIN;
        if (isLastWide && !hasSmallBuffer) {
            hasSmallBuffer = true;
            setReceiveBuffer.accept(RECEIVE_BUFFER_BYTES);
        }
    }

    /** Whether the next request must wait for the response to the last one. */
    boolean isLastWide() {
        return isLastWide;
    }
}

package io.taffrail.protocol.server;

import io.netty.channel.Channel;
import io.taffrail.kernel.memory.NodeMemory;
import io.taffrail.kernel.memory.NodeMemory.Use;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.protocol.wire.FrameWriter;
import java.util.List;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * The responses of a connection that its socket has not accepted yet, and their memory. Owned by
 * the event loop.
 */
final class Outbound {

    private final Channel channel;
    private final NodeMemory memory;
    private final Runnable onDrained;
    private SharedPool pool;
    private long unsentBytes;
    private long chargedBytes;

    /**
     * @param onDrained called when responses that were held back have been sent
     */
    Outbound(Channel channel, NodeMemory memory, Runnable onDrained) {
        this.channel = channel;
        this.memory = memory;
        this.onDrained = onDrained;
        this.pool = memory.pool(Use.RESPONSES);
    }

    void write(Exchange exchange, ApiMessage response, boolean isInternal) {
        if (chargedBytes == 0) {
            pool = memory.pool(isInternal ? Use.INTERNAL_RESPONSES : Use.RESPONSES);
        }
        boolean mayCopy = pool.freeBytes() > pool.bytesMax() / 2;
        List<Object> parts =
                FrameWriter.response(
                        channel.alloc(),
                        exchange.api(),
                        exchange.version(),
                        exchange.correlationId(),
                        response,
                        mayCopy);
        long bytes = FrameWriter.memoryOf(parts);
        unsentBytes += bytes;
        int last = parts.size() - 1;
        for (int i = 0; i < last; i++) {
            channel.write(parts.get(i), channel.voidPromise());
        }
        channel.write(parts.get(last))
                .addListener(sent -> {
                    unsentBytes -= bytes;
                    if (!sent.isSuccess()) {
                        channel.close();
                    }
                    if (chargedBytes > 0) {
                        charge();
                        // Not from inside the flush that has sent it.
                        channel.eventLoop().execute(onDrained);
                    }
                });
    }

    /** What the socket accepts at once never touches the pool. */
    void flush() {
        channel.flush();
        charge();
    }

    private void charge() {
        long bytes = Math.max(0, unsentBytes - Reservations.OWN_BYTES);
        long more = bytes - chargedBytes;
        chargedBytes = bytes;
        pool.add(more);
    }

    /** The unsent bytes beyond the connection's own share, as of the last flush. */
    long backlogBytes() {
        return chargedBytes;
    }

    boolean keepsOthersWaiting() {
        return chargedBytes > 0 && pool.waitingCount() > 0;
    }
}

package io.taffrail.protocol.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.taffrail.kernel.memory.SharedPool;
import org.junit.jupiter.api.Test;

class ResponseGateTest {

    private static final int LARGE = 3 << 20;

    private final SharedPool pool = new SharedPool(LARGE);

    @Test
    void aLargeResponseWaitsForAnotherAndASmallOneDoesNot() {
        EmbeddedChannel first = receiving(LARGE, 10);
        EmbeddedChannel second = receiving(LARGE, LARGE);
        assertThat(receiving(100, 100).inboundMessages()).hasSize(1);
        assertThat(second.inboundMessages()).isEmpty();
        assertThat(second.config().isAutoRead()).isFalse();

        first.writeInbound(Unpooled.wrappedBuffer(new byte[LARGE - 10]));
        second.runPendingTasks();

        assertThat(second.inboundMessages()).hasSize(1);
        assertThat(second.config().isAutoRead()).isTrue();
        assertThat(pool.takenBytes()).isZero();
    }

    @Test
    void closedConnectionsReleaseTheirMemory() {
        EmbeddedChannel first = receiving(LARGE, 10);
        EmbeddedChannel second = receiving(LARGE, 10);

        second.close();
        first.close();
        second.runPendingTasks();

        assertThat(pool.takenBytes()).isZero();
    }

    private EmbeddedChannel receiving(int frameBytes, int arrivedBytes) {
        var channel = new EmbeddedChannel();
        ResponseGate.install(channel, pool, 4, LARGE);
        channel.writeInbound(Unpooled.buffer().writeInt(frameBytes).writeZero(arrivedBytes));
        return channel;
    }
}

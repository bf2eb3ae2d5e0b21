package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.OnSlow;
import io.taffrail.kernel.runtime.Clock;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** The frames that a slow subscriber receives. */
class SocketSinkTest {

    private final SlowClient client = new SlowClient(Integer.MAX_VALUE);
    private final Counter dropped = Counter.builder("d").register(new SimpleMeterRegistry());
    private final Socket socket = new Socket(client, Clock.system());
    private final SocketSink sink =
            new SocketSink(socket, "s", false, 0, Framing.ELEMENT, OnSlow.BLOCK, null, dropped);

    @Test
    void onSlowCloseClosesWith4410() {
        sink.tooSlow();
        ByteBuffer frame = ByteBuffer.wrap(client.bytes());
        assertThat(Byte.toUnsignedInt(frame.get())).isEqualTo(0x88);
        assertThat(frame.get()).isEqualTo((byte) frame.remaining());
        assertThat(frame.getShort()).isEqualTo((short) CloseCode.SLOW_CONSUMER);
        assertThat(socket.isClosed()).isTrue();
    }

    @Test
    void onSlowSkipReportsAndCountsTheSkippedRecords() throws Exception {
        sink.skipped(new TopicPartition("orders", 1), 42);
        assertThat(client.text())
                .endsWith(
                        "{\"type\":\"skipped\",\"id\":\"s\",\"topic\":\"orders\",\"partition\":1,"
                                + "\"count\":42}");
        assertThat(dropped.count()).isEqualTo(42);
    }
}

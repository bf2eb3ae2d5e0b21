package io.taffrail.gateway.dashboard.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.ws.CloseCode;
import io.taffrail.gateway.ws.Socket;
import io.taffrail.gateway.ws.SocketOutput;
import io.taffrail.kernel.runtime.Clock;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LiveQueueTest {

    private static final int FRAME_BYTES = 1 << 20;

    private final AtomicLong waitingBytesOfAll = new AtomicLong();

    @Test
    void framesAreSentInOrder() {
        var client = new HeldClient();
        var socket = new Socket(client, Clock.system());
        var queue = new LiveQueue(socket, waitingBytesOfAll);
        client.read(socket);
        for (int i = 0; i < 200; i++) {
            queue.send(new JsonBytes(8).ascii("<" + i + ">"));
        }
        await().until(() -> client.text().contains("<199>"));
        for (int i = 1; i < 200; i++) {
            assertThat(client.text().indexOf("<" + i + ">"))
                    .isGreaterThan(client.text().indexOf("<" + (i - 1) + ">"));
        }
    }

    @Test
    void aClientThatDoesNotReadIsClosedAtTheLimit() {
        var client = new HeldClient();
        var socket = new Socket(client, Clock.system());
        var queue = new LiveQueue(socket, waitingBytesOfAll);
        byte[] large = new byte[FRAME_BYTES];
        queue.send(new JsonBytes(1), large, new JsonBytes(1));
        await().until(() -> client.isHeld);
        for (int i = 1; i < 100; i++) {
            queue.send(new JsonBytes(1), large, new JsonBytes(1));
        }
        assertThat(socket.isClosed()).isFalse();

        client.read(socket);
        await().until(socket::isClosed);
        // The frame in progress is completed before the close frame.
        assertThat(client.sent().length).isLessThan(3 * FRAME_BYTES);
        assertThat(client.text()).endsWith("the client is reading too slowly: reconnect");
        assertThat(client.closeCode()).isEqualTo(CloseCode.TRY_AGAIN_LATER);
        await().until(() -> waitingBytesOfAll.get() == 0);
    }

    @Test
    void atTheLimitOfAllClientsAnyWaitingClientIsClosed() {
        waitingBytesOfAll.set(LiveQueue.WAITING_BYTES_OF_ALL_MAX);
        var client = new HeldClient();
        var socket = new Socket(client, Clock.system());
        var queue = new LiveQueue(socket, waitingBytesOfAll);
        queue.send(new JsonBytes(8).ascii("<1>"));
        await().until(() -> client.isHeld);
        queue.send(new JsonBytes(8).ascii("<2>"));
        client.read(socket);
        await().until(socket::isClosed);
        assertThat(client.text()).contains("<1>").doesNotContain("<2>");
        await().until(() -> waitingBytesOfAll.get() == LiveQueue.WAITING_BYTES_OF_ALL_MAX);
    }

    @Test
    void theQueueOfADisconnectedClientIsFreed() {
        var client = new HeldClient();
        var socket = new Socket(client, Clock.system());
        var queue = new LiveQueue(socket, waitingBytesOfAll);
        for (int i = 0; i < 3; i++) {
            queue.send(new JsonBytes(1), new byte[FRAME_BYTES], new JsonBytes(1));
        }
        await().until(() -> client.isHeld);
        socket.disconnect();
        client.read(socket);
        await().until(() -> waitingBytesOfAll.get() == 0);
    }

    /** Accepts no bytes until it starts reading. */
    private static final class HeldClient implements SocketOutput {

        private volatile boolean isReading;
        volatile boolean isHeld;
        private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

        void read(Socket socket) {
            isReading = true;
            socket.drain();
        }

        @Override
        public int offer(byte[] bytes, int from, int length) {
            if (!isReading) {
                isHeld = true;
                return 0;
            }
            synchronized (sent) {
                sent.write(bytes, from, length);
            }
            return length;
        }

        @Override
        public void disconnect() {}

        byte[] sent() {
            synchronized (sent) {
                return sent.toByteArray();
            }
        }

        String text() {
            return new String(sent(), StandardCharsets.ISO_8859_1);
        }

        /** The last frame's close code, which is the two bytes before its reason. */
        int closeCode() {
            byte[] all = sent();
            int reasonBytes = "the client is reading too slowly: reconnect".length();
            int at = all.length - reasonBytes - 2;
            return (all[at] & 0xff) << 8 | all[at + 1] & 0xff;
        }
    }
}

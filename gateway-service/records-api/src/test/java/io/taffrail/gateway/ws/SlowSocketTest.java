package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.memory.Spool;
import io.taffrail.gateway.rest.connection.ConnectionLimit;
import io.taffrail.gateway.stream.EncodedRecords;
import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Output to a client that reads only part of it. Frames have four bytes here. */
class SlowSocketTest {

    private static final byte[] FRAMES = "aaaabbbbcccc".getBytes(StandardCharsets.US_ASCII);
    private static final int MB = 1 << 20;

    private final AtomicLong nowMs = new AtomicLong();
    private final Clock clock =
            new Clock() {
                @Override
                public long nowMs() {
                    return nowMs.get();
                }

                @Override
                public long nanoTime() {
                    return nowMs.get() * 1_000_000;
                }
            };
    private final Spool spool = new Spool(IndexSpace.onHeap(2 * MB));
    private final OpenSockets sockets =
            new OpenSockets(
                    new SocketLimits(
                            ConnectionLimit.of("sockets", "max", 9, 9, 9), MB, 1, 15_000, 45_000),
                    spool);
    private final SlowClient client = new SlowClient(0);
    private final Socket socket = new Socket(client, sockets.context(clock));
    private final List<String> told = new ArrayList<>();

    @Test
    void onlyThePartlySentFrameIsKeptAndItsRemainderComesFirst() throws Exception {
        socket.onWritable(() -> told.add("room"));
        client.room = 6;
        assertThat(offer(0)).isEqualTo(8);
        assertThat(spool.size()).isEqualTo(2);
        assertThat(socket.isWritable()).isFalse();
        assertThat(offer(8)).isEqualTo(8);
        assertThat(told).isEmpty();
        read(100);
        assertThat(told).containsExactly("room");
        assertThat(socket.isWritable()).isTrue();
        assertThat(offer(8)).isEqualTo(12);
        assertThat(client.text()).isEqualTo("aaaabbbbcccc");
        assertThat(spool.size()).isZero();
    }

    @Test
    void repliesFollowThePartlySentFrameAndOvertakeOtherRecords() throws Exception {
        client.room = 2;
        assertThat(offer(0)).isEqualTo(4);
        socket.control(WebSocketFrames.pong(new byte[0]));
        socket.send(new JsonBytes(2).ascii("{}"));
        assertThat(offer(4)).isEqualTo(4);
        read(100);
        assertThat(offer(4)).isEqualTo(12);
        assertThat(client.text()).isEqualTo("aaaa\u008a\0\u0081\2{}bbbbcccc");
    }

    @Test
    void aFrameCountsAsReadOnlyWhenThePingAfterItIsConfirmed() throws Exception {
        client.room = Integer.MAX_VALUE;
        assertThat(offer(0)).isEqualTo(12);
        socket.whenRead(this, () -> told.add("c"));
        socket.onPong(new byte[0]);
        assertThat(told).isEmpty();
        socket.onPong(
                Arrays.copyOfRange(client.bytes(), 14, 12 + WebSocketFrames.PING_FRAME_BYTES));
        assertThat(told).containsExactly("c");
    }

    @Test
    void aFirstPongIsNotOverdueWhileItWaitsBehindThrottledFrames() throws Exception {
        client.room = Integer.MAX_VALUE;
        assertThat(offer(0)).isEqualTo(12);
        socket.whenRead(this, () -> told.add("c"));
        assertThat(socket.beginMessage()).isTrue();

        nowMs.set(5 * ReadWindow.FIRST_PONG_MS);
        assertThat(socket.tick()).isFalse();
        socket.endMessage();
        assertThat(socket.tick()).isFalse();
        socket.drain();

        assertThat(told).isEmpty();
    }

    @Test
    void withoutPongsAFrameIsWrittenWithItsLastByteButNeverRead() throws Exception {
        client.room = 5;
        assertThat(offer(0)).isEqualTo(8);
        socket.whenWritten(this, () -> told.add("b"));
        socket.whenRead(this, () -> told.add("read"));
        nowMs.set(ReadWindow.FIRST_PONG_MS);
        assertThat(socket.tick()).isTrue();
        read(2);
        assertThat(told).isEmpty();
        read(1);
        assertThat(told).containsExactly("b");
        read(WebSocketFrames.PING_FRAME_BYTES + 3);
        assertThat(offer(8)).isEqualTo(12);
        socket.whenWritten(this, () -> told.add("c"));
        socket.disconnect();
        read(100);
        socket.whenWritten(this, () -> told.add("c"));
        assertThat(told).containsExactly("b");
        assertThat(spool.size()).isZero();
    }

    @Test
    void inputPausesWhileTooManyRepliesAreUnsent() throws Exception {
        socket.send(new JsonBytes(0).ascii("x".repeat(Socket.UNSENT_BYTES_MAX + 100)));
        assertThat(socket.mayRead()).isFalse();
        read(50);
        assertThat(client.resumed).isZero();
        read(500);
        assertThat(client.resumed).isEqualTo(1);
        assertThat(socket.mayRead()).isTrue();
        assertThat(socket.isClosed()).isFalse();
    }

    @Test
    void readingCountsAsActivity() throws Exception {
        client.room = 1;
        assertThat(offer(0)).isEqualTo(4);
        nowMs.set(40_000);
        read(0);
        assertThat(socket.inactiveMs()).isEqualTo(40_000);
        read(1);
        assertThat(socket.inactiveMs()).isZero();
    }

    @Test
    void onlyTheFirstSubscriptionSendsAPing() {
        client.room = Integer.MAX_VALUE;
        for (int i = 0; i < 100; i++) {
            socket.beginSubscription(false);
        }

        assertThat(client.bytes().length).isEqualTo(WebSocketFrames.PING_FRAME_BYTES);
    }

    @Test
    void pingsTravelBetweenTheRecordsOfABacklog() throws Exception {
        client.room = Integer.MAX_VALUE;
        byte[] half = "r".repeat(ReadWindow.PING_BYTES / 2).getBytes(StandardCharsets.US_ASCII);
        for (int i = 0; i < 5; i++) {
            assertThat(socket.offer(new EncodedRecords(half, 0, new int[] {half.length}, 1), 0, 1))
                    .isEqualTo(1);
        }
        assertThat(client.text().split("(?s)\u0089\\x20.{32}", -1))
                .extracting(String::length)
                .containsExactly(2 * half.length, 2 * half.length, half.length);
    }

    @Test
    void aSilentClientCanStillReadWhyItWasClosed() throws Exception {
        sockets.opened(socket, new IdleSession());
        client.room = 1;
        assertThat(offer(0)).isEqualTo(4);
        nowMs.set(45_001);
        sockets.tick();
        await().until(() -> sockets.count() == 0);
        assertThat(sockets.closedCount(CloseReason.SILENT)).isEqualTo(1);
        // As a writer does whose frame was rejected.
        socket.disconnect();
        read(200);
        assertThat(client.text())
                .startsWith("aaaa\u0088")
                .contains("\u00118the client", "45000 ms");
        assertThat(client.isDisconnected).isFalse();
        nowMs.addAndGet(45_000);
        await().until(() -> client.isDisconnected);
    }

    @Test
    void aFullSpoolDisconnectsTheStalledClientAndNotTheOneThatNeedsRoom() throws Exception {
        var large = new JsonBytes(0).ascii("x".repeat(3 * MB / 2));
        var stalled = new Socket(new SlowClient(0), sockets.context(clock));
        stalled.send(large);
        socket.send(large);
        stalled.drain();
        assertThatThrownBy(() -> stalled.send(large)).isInstanceOf(IOException.class);
        assertThat(sockets.closedCount(CloseReason.OVERFLOW)).isEqualTo(1);
        read(2 * MB);
        assertThat(client.bytes()).hasSize(10 + large.size());
        assertThat(socket.isClosed()).isFalse();
    }

    private void read(int bytes) {
        client.room = bytes;
        socket.drain();
    }

    private int offer(int from) throws IOException {
        return 4
                * socket.offer(new EncodedRecords(FRAMES, 0, new int[] {4, 8, 12}, 3), from / 4, 3);
    }

    private static final class IdleSession implements Session {
        @Override
        public void opened() {}

        @Override
        public void text(byte[] bytes, int from, int to) {}

        @Override
        public void closed() {}
    }
}

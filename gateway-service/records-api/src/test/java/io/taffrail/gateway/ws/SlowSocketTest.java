package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.kernel.runtime.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

/** What is offered to a client that does not read all of it. Frames have four bytes here. */
class SlowSocketTest {

    private static final byte[] FRAMES = "aaaabbbbcccc".getBytes(StandardCharsets.US_ASCII);

    private final ByteArrayOutputStream taken = new ByteArrayOutputStream();
    private final UnreadBytes unread = new UnreadBytes(3);
    private int room;
    private boolean isDisconnected;
    private int told;

    private final Socket socket =
            new Socket(
                    new SocketOutput() {
                        @Override
                        public void write(byte[] bytes, int from, int length) {
                            taken.write(bytes, from, length);
                        }

                        @Override
                        public int offer(byte[] bytes, int from, int length) {
                            int count = Math.min(room, length);
                            room -= count;
                            write(bytes, from, count);
                            return count;
                        }

                        @Override
                        public void flush() {}

                        @Override
                        public void disconnect() {
                            isDisconnected = true;
                        }
                    },
                    Clock.system(),
                    unread);

    @Test
    void onlyTheFrameThatWasBegunIsKeptAndItsRestComesFirst() throws Exception {
        socket.onRoom(() -> told++);
        room = 6;
        assertThat(offer(0)).isEqualTo(8);
        assertThat(unread.count()).isEqualTo(2);
        assertThat(socket.hasRoom()).isFalse();
        assertThat(offer(8)).isEqualTo(8);
        assertThat(told).isZero();
        room = 100;
        socket.drain();
        assertThat(told).isEqualTo(1);
        assertThat(socket.hasRoom()).isTrue();
        assertThat(offer(8)).isEqualTo(12);
        assertThat(taken).hasToString("aaaabbbbcccc");
        assertThat(unread.count()).isZero();
    }

    @Test
    void whatMustBeSaidWaitsForTheFrameThatWasBegun() throws Exception {
        room = 2;
        assertThat(offer(0)).isEqualTo(4);
        socket.pong(new byte[0]);
        assertThat(taken.toString(StandardCharsets.ISO_8859_1)).isEqualTo("aaaa\u008a\0");
        assertThat(socket.hasRoom()).isTrue();
    }

    @Test
    void aClientGoesWhenTooMuchIsKeptForAllTogether() {
        assertThat(unread.add(1)).isTrue();
        room = 1;
        assertThatThrownBy(() -> offer(0)).isInstanceOf(IOException.class);
        assertThat(isDisconnected).isTrue();
        assertThat(unread.count()).isEqualTo(1);
    }

    @Test
    void aFrameCountsAsSentOnlyWhenItsLastByteIsWritten() throws Exception {
        room = 5;
        assertThat(offer(0)).isEqualTo(8);
        socket.whenSent(() -> told++);
        assertThat(told).isZero();
        room = 5;
        socket.drain();
        assertThat(told).isEqualTo(1);
        assertThat(offer(8)).isEqualTo(12);
        socket.whenSent(() -> told++);
        socket.disconnect();
        socket.flush();
        socket.whenSent(() -> told++);
        assertThat(told).isEqualTo(1);
    }

    private int offer(int from) throws IOException {
        return socket.offer(FRAMES, from, FRAMES.length, at -> (at + 3) / 4 * 4);
    }
}

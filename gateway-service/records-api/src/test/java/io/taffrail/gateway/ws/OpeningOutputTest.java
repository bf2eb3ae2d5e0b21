package io.taffrail.gateway.ws;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.stream.ReadWindow;
import io.taffrail.kernel.runtime.Clock;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a new socket sends before its client has shown that it has read the handshake. */
class OpeningOutputTest {

    private final byte[] backlog = new byte[100_000];
    private final ByteArrayOutputStream received = new ByteArrayOutputStream();
    private long nowMs;
    private int writableEvents;

    private final Clock clock =
            new Clock() {
                @Override
                public long nowMs() {
                    return nowMs;
                }

                @Override
                public long nanoTime() {
                    return nowMs * 1_000_000;
                }
            };

    private final SocketOutput client =
            new SocketOutput() {
                @Override
                public int offer(byte[] bytes, int from, int length) {
                    received.write(bytes, from, length);
                    return length;
                }

                @Override
                public void awaitWritable() {
                    writableEvents++;
                }

                @Override
                public void disconnect() {
                    throw new AssertionError("disconnected");
                }
            };

    private final OpeningOutput output = new OpeningOutput(client, clock);
    private final Socket socket = new Socket(output, clock);

    @BeforeEach
    void sendBacklog() throws IOException {
        new Random(1).nextBytes(backlog);
        socket.sendFrames(backlog, backlog.length);
    }

    @Test
    void onlyTheFirstBytesAreSentAndNoEventRepeats() {
        nowMs = ReadWindow.FIRST_PONG_MS - 1;
        socket.drain();

        assertThat(received.size()).isEqualTo(OpeningOutput.BYTES_MAX);
        assertThat(writableEvents).isZero();
    }

    @Test
    void theFirstInputReleasesTheRest() {
        assertThat(output.onInput()).isTrue();
        socket.drain();

        assertThat(received.toByteArray()).isEqualTo(backlog);
        assertThat(output.onInput()).isFalse();
    }

    @Test
    void aSilentClientGetsTheRestWhenItsPongIsOverdue() {
        nowMs = ReadWindow.FIRST_PONG_MS;
        assertThat(socket.tick()).isTrue();
        socket.drain();

        assertThat(received.toByteArray()).isEqualTo(backlog);
    }
}

package io.taffrail.gateway.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.gateway.keys.IndexFiles;
import io.taffrail.gateway.keys.IndexSpace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SpoolTest {

    private static final int MB = 1 << 20;

    private static final class Client {
        final ByteArrayOutputStream sent = new ByteArrayOutputStream();
        final ByteArrayOutputStream received = new ByteArrayOutputStream();
        final Spool.Queue queue;

        Client(Spool spool) {
            queue = spool.newQueue();
        }

        void send(byte[] bytes) throws IOException {
            sent.writeBytes(bytes);
            queue.append(bytes, 0, bytes.length);
        }

        void read(int bytesMax) throws IOException {
            long end = (long) received.size() + bytesMax;
            queue.writeTo(
                    (bytes, from, length) -> {
                        int count = (int) Math.min(length, end - received.size());
                        received.write(bytes, from, count);
                        return count;
                    },
                    50_000);
        }
    }

    @Test
    void everyClientGetsItsBytesInOrderFromTheHeapAndFromFiles(@TempDir Path directory)
            throws IOException {
        long seed = Long.getLong("seed", new Random().nextLong());
        var random = new Random(seed);
        var spool = new Spool(new IndexSpace(MB, IndexFiles.in(directory, 64 * MB), 64 * MB));
        List<Client> clients = Stream.generate(() -> new Client(spool)).limit(5).toList();
        for (int i = 0; i < 500; i++) {
            byte[] bytes = new byte[random.nextBoolean() ? 16 * 1024 : random.nextInt(100_000)];
            random.nextBytes(bytes);
            clients.get(random.nextInt(5)).send(bytes);
            clients.get(random.nextInt(4)).read(random.nextInt(70_000));
        }
        assertThat(spool.size()).as("seed %d", seed).isGreaterThan(MB);
        for (Client client : clients) {
            client.read(Integer.MAX_VALUE);
            assertThat(client.received.toByteArray())
                    .as("seed %d", seed)
                    .isEqualTo(client.sent.toByteArray());
        }
        assertThat(spool.size()).isZero();
    }

    @Test
    void theClientThatHasStalledLongestIsEvicted() throws IOException {
        var spool = new Spool(IndexSpace.onHeap(MB));
        var slow = new Client(spool);
        var stalled = new Client(spool);
        slow.send(new byte[MB / 2]);
        stalled.send(new byte[MB / 2]);
        slow.read(1);
        stalled.read(0);
        new Client(spool).send(new byte[MB / 2]);

        assertThatThrownBy(() -> stalled.read(1)).isInstanceOf(Spool.Overflow.class);
        slow.read(MB);
        assertThat(slow.received.size()).isEqualTo(MB / 2);
    }

    @Test
    void aSingleClientMayExceedTheLimit() throws IOException {
        var client = new Client(new Spool(IndexSpace.onHeap(MB)));
        client.send(new byte[3 * MB]);
        client.read(3 * MB);
        assertThat(client.received.size()).isEqualTo(3 * MB);
    }
}

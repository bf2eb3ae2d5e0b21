package io.taffrail.gateway.link;

import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.CommittedBatches.Aborted;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the transactions in the logs of a {@link MemoryCluster} from their batches and markers.
 */
public final class TransactionalLog {

    private static final byte COMMIT = 1;
    private static final int MARKER_KEY_BYTES = 4;
    private static final int TYPE_AT = 3;

    private TransactionalLog() {}

    /** A batch of a transaction; each of its records has the same text as key and as value. */
    public static ByteBuffer batch(long producerId, int baseSequence, String... texts) {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        writer.producer(producerId, (short) 0, baseSequence).transactional();
        for (String text : texts) {
            byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
            writer.append(1_000, bytes, bytes, List.of());
        }
        return writer.build();
    }

    static ByteBuffer marker(long producerId, boolean isCommitted) {
        byte[] key = new byte[MARKER_KEY_BYTES];
        key[TYPE_AT] = isCommitted ? COMMIT : 0;
        var writer = new BatchWriter(Compression.NONE, 1_000);
        writer.producer(producerId, (short) 0, BatchHeader.NO_SEQUENCE).transactional().control();
        writer.append(1_000, key, new byte[6], List.of());
        return writer.build();
    }

    /** The first offset of each producer's open transaction. */
    static Map<Long, Long> open(List<ByteBuffer> batches) {
        Map<Long, Long> open = new HashMap<>();
        follow(batches, 0, open, new ArrayList<>());
        return open;
    }

    /** Where the first open transaction begins, or the end of the log. */
    static long lastStableOffset(List<ByteBuffer> batches, long endOffset) {
        return open(batches).values().stream().mapToLong(Long::longValue).min().orElse(endOffset);
    }

    /** The aborted transactions that have records or a marker at or after the offset. */
    static List<Aborted> aborted(List<ByteBuffer> batches, long fromOffset) {
        List<Aborted> aborted = new ArrayList<>();
        follow(batches, fromOffset, new HashMap<>(), aborted);
        return aborted;
    }

    private static void follow(
            List<ByteBuffer> batches,
            long fromOffset,
            Map<Long, Long> open,
            List<Aborted> aborted) {
        var header = new BatchHeader();
        for (ByteBuffer batch : batches) {
            header.wrap(batch, 0);
            if (header.isControl()) {
                Long first = open.remove(header.producerId());
                if (first != null && header.baseOffset() >= fromOffset && !isCommit(batch)) {
                    aborted.add(new Aborted(header.producerId(), first));
                }
            } else if (header.isTransactional()) {
                open.putIfAbsent(header.producerId(), header.baseOffset());
            }
        }
    }

    private static boolean isCommit(ByteBuffer marker) {
        try (var reader = new BatchReader(1_000, 1_000)) {
            reader.open(marker, 0);
            ByteBuffer key = reader.next() ? reader.key() : null;
            return key != null && key.get(key.position() + TYPE_AT) == COMMIT;
        } catch (CorruptBatchException e) {
            throw new AssertionError("a marker of this cluster cannot be read", e);
        }
    }
}

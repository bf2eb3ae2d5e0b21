package io.taffrail.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.protocol.records.CommittedBatches.Aborted;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommittedBatchesTest {

    private static final long ONE = 1;
    private static final long OTHER = 2;

    private final List<ByteBuffer> log = new ArrayList<>();
    private long endOffset;

    /** Appends a batch, and returns its first offset. */
    private long append(BatchWriter writer, int records) {
        for (int i = 0; i < records; i++) {
            writer.append(1_000, null, new byte[] {1}, List.of());
        }
        ByteBuffer batch = writer.build();
        long first = endOffset;
        batch.putLong(0, first);
        endOffset += records;
        log.add(batch);
        return first;
    }

    private long plain(int records) {
        return append(writer(), records);
    }

    private long write(long producer, int records) {
        return append(writer().producer(producer, (short) 0, 0).transactional(), records);
    }

    private long end(long producer) {
        return append(writer().producer(producer, (short) 0, -1).transactional().control(), 1);
    }

    private static BatchWriter writer() {
        return new BatchWriter(Compression.NONE, 10_000);
    }

    private ByteBuffer fetched(int fromBatch) {
        ByteBuffer bytes = ByteBuffer.allocate(10_000);
        log.subList(fromBatch, log.size()).forEach(batch -> bytes.put(batch.duplicate()));
        return bytes.flip();
    }

    /** The offsets of all records except markers. */
    private static List<Long> read(ByteBuffer batches) throws CorruptBatchException {
        List<Long> offsets = new ArrayList<>();
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            var header = new BatchHeader();
            for (int at = 0; at < batches.limit(); at += header.sizeInBytes()) {
                header.wrap(batches, at);
                assertThat(header.isCrcValid()).isTrue();
                reader.open(batches, at);
                while (reader.next()) {
                    if (!header.isControl()) {
                        offsets.add(reader.offset());
                    }
                }
            }
        }
        return offsets;
    }

    @Test
    void onlyRecordsOfAbortedTransactionsAreRemoved() throws Exception {
        plain(2);
        long aborted = write(ONE, 3);
        long committed = write(OTHER, 2);
        write(ONE, 1);
        plain(1);
        end(ONE);
        long next = write(ONE, 2);
        end(OTHER);
        end(ONE);

        ByteBuffer left = CommittedBatches.of(fetched(0), List.of(new Aborted(ONE, aborted)));

        assertThat(read(left))
                .containsExactly(0L, 1L, committed, committed + 1, 8L, next, next + 1);
    }

    @Test
    void removedOffsetsStayCoveredSoThatReadersAdvancePastThem() {
        plain(1);
        long aborted = write(ONE, 5);
        ByteBuffer left = CommittedBatches.of(fetched(0), List.of(new Aborted(ONE, aborted)));
        var last = new BatchHeader().wrap(left, log.getFirst().limit());
        assertThat(last.baseOffset()).isEqualTo(aborted);
        assertThat(last.nextOffset()).isEqualTo(endOffset);
        assertThat(last.recordCount()).isZero();
    }

    @Test
    void aFetchMayBeginWithinATransactionAndSeeTwoOfOneProducer() throws Exception {
        long first = write(ONE, 1);
        write(ONE, 1);
        end(ONE);
        long committed = write(ONE, 1);
        end(ONE);
        long second = write(ONE, 1);
        end(ONE);
        var aborted = List.of(new Aborted(ONE, second), new Aborted(ONE, first));
        assertThat(read(CommittedBatches.of(fetched(1), aborted))).containsExactly(committed);
    }

    @Test
    void aPartialBatchStaysPartial() {
        long aborted = write(ONE, 1);
        plain(4);
        ByteBuffer cut = fetched(0);
        cut.limit(cut.limit() - 3);
        ByteBuffer left = CommittedBatches.of(cut, List.of(new Aborted(ONE, aborted)));
        byte[] rest = new byte[left.limit() - BatchHeader.SIZE_BYTES];
        left.get(BatchHeader.SIZE_BYTES, rest);
        assertThat(rest).isEqualTo(Arrays.copyOf(log.getLast().array(), rest.length));
    }

    @Test
    void withoutAbortedTransactionsNothingIsCopied() {
        plain(1);
        write(ONE, 1);
        end(ONE);
        ByteBuffer bytes = fetched(0);
        assertThat(CommittedBatches.of(bytes, List.of())).isSameAs(bytes);
    }
}

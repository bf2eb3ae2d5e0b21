package io.taffrail.protocol.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Kafka's own reader must decode a filtered batch to the remaining records. */
class BatchFilterTest {

    private static final long TIME_MS = 1_700_000_000_000L;

    private static ByteBuffer batch(Compression codec, int records, int valueBytes) {
        var writer = new BatchWriter(codec, Integer.MAX_VALUE).producer(7, (short) 1, 40);
        for (int i = 0; i < records; i++) {
            byte[] value = i % 5 == 4 ? null : new byte[valueBytes];
            var header = new RecordHeader("n", new byte[] {(byte) i});
            writer.append(TIME_MS + i, new byte[] {(byte) i}, value, List.of(header));
        }
        return writer.build();
    }

    private static List<String> read(ByteBuffer batch) {
        var told = new ArrayList<String>();
        var batches = MemoryRecords.readableRecords(batch.duplicate()).batches();
        batches.forEach(each -> {
            each.ensureValid();
            assertThat(each.lastOffset()).isEqualTo(9);
            assertThat(each.lastSequence()).isEqualTo(49);
            for (Record record : each) {
                told.add(
                        "%d %d %d %d"
                                .formatted(
                                        record.offset(),
                                        record.timestamp() - TIME_MS,
                                        record.valueSize(),
                                        record.headers()[0].value()[0]));
            }
        });
        return told;
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void theRetainedRecordsAreUnchanged(Compression codec) throws CorruptBatchException {
        ByteBuffer whole = batch(codec, 10, 3);
        try (var batchFilter = new BatchFilter(1 << 20, 1 << 20)) {
            batchFilter.filter(whole, 0, record -> record.offset() % 3 == 1);
            assertThat(batchFilter.recordsKept()).isEqualTo(3);
            assertThat(batchFilter.hasTombstones()).isTrue();
            String[] left = {"1 1 3 1", "4 4 -1 4", "7 7 3 7"};
            assertThat(read(batchFilter.rewritten(whole, 0))).containsExactly(left);
            assertThat(read(batchFilter.rewritten(whole, 0, TIME_MS + 86_400_000)))
                    .containsExactly(left);
        }
    }

    @Test
    void aHighlyCompressedBatchNeedsLittleMemory() throws CorruptBatchException {
        ByteBuffer whole = batch(Compression.ZSTD, 400, 100_000);
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (var batchFilter = new BatchFilter(1 << 20, 1 << 30)) {
            long before = threads.getCurrentThreadAllocatedBytes();
            batchFilter.filter(whole, 0, record -> record.offset() > 0);
            ByteBuffer left = batchFilter.rewritten(whole, 0);
            long taken = threads.getCurrentThreadAllocatedBytes() - before;
            assertThat(left.remaining()).isLessThan(1 << 20);
            assertThat(taken).as("of 32 MB that it unpacks to").isLessThan(8 << 20);
        }
    }
}

package io.taffrail.broker.storage.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.disk.SharedChannel;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Random;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Lookups by time within batches that Kafka's library has written. */
class BatchTimestampSearchTest {

    private static final int VALUE_BYTES = 4 << 20;

    private record InMemory(ByteBuffer bytes) implements ReadableFile {
        @Override
        public Path path() {
            return Path.of("batch");
        }

        @Override
        public int read(ByteBuffer target, long position) {
            int count = (int) Math.min(target.remaining(), bytes.limit() - position);
            target.put(bytes.slice((int) position, count));
            return count;
        }

        @Override
        public SharedChannel channelOrNull() {
            return null;
        }
    }

    @ParameterizedTest
    @EnumSource
    void aLookupHoldsNoRecordInMemory(CompressionType codec) throws IOException {
        ByteBuffer batch = batch(codec);
        assertThat(lookUp(batch, 0).offset()).isZero();
        assertThat(lookUp(batch, 9_001)).isNull();
        var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();

        TimestampOffset found = lookUp(batch, 5_001);

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(VALUE_BYTES / 4);
        assertThat(found.offset()).isEqualTo(2);
        assertThat(found.timestamp()).isEqualTo(9_000);
        assertThat(
                        BatchTimestampSearch.largestFrom(
                                new InMemory(batch), 0, new BatchHeader().wrap(batch, 0), 3))
                .isEqualTo(7);
    }

    @Test
    void damageAfterTheWantedRecordIsReported() {
        ByteBuffer batch = batch(CompressionType.NONE);
        batch.put(VALUE_BYTES * 2, (byte) ~batch.get(VALUE_BYTES * 2));

        assertThatThrownBy(() -> lookUp(batch, 0)).isInstanceOf(DamagedLogException.class);
    }

    private static TimestampOffset lookUp(ByteBuffer batch, long timestamp) throws IOException {
        return BatchTimestampSearch.firstNotOlder(
                new InMemory(batch), 0, new BatchHeader().wrap(batch, 0), timestamp, 0);
    }

    private static ByteBuffer batch(CompressionType codec) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        return MemoryRecords.withRecords(
                        Compression.of(codec).build(),
                        new SimpleRecord(5_000, value),
                        new SimpleRecord(1_000, value),
                        new SimpleRecord(9_000, new byte[1]),
                        new SimpleRecord(7, new byte[0]))
                .buffer();
    }
}

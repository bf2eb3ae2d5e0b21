package io.taffrail.copy.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.protocol.records.BatchWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever the source has stored, the target gets current batches without holes. */
class ChunkTest {

    private static final PartitionRef PARTITION = new PartitionRef(new UUID(0, 1), "old", 0);

    @ParameterizedTest
    @CsvSource({"0, none", "0, gzip", "1, none", "1, snappy", "1, lz4", "2, none", "2, zstd"})
    void aLogContinuesInsideABatchOfAnyFormat(byte magic, String codec) {
        ByteBuffer fetched =
                Rebatching.joined(
                        List.of(batch(magic, codec, 10, 11, 14), batch((byte) 2, "none", 15)));

        var log = copy(fetched, 11);

        long timestamp = magic == 0 ? -1 : 1_000;
        assertThat(log.records())
                .extracting(each ->
                        each.offset()
                                + " "
                                + each.timestamp()
                                + " "
                                + StandardCharsets.UTF_8.decode(each.value()))
                .containsExactly(
                        "11 " + timestamp + " value-11",
                        "14 " + timestamp + " value-14",
                        "15 1000 value-15");
        long nextOffset = 11;
        for (var batch : log.batches()) {
            batch.ensureValid();
            assertThat(batch.magic()).isEqualTo((byte) 2);
            assertThat(batch.baseOffset()).isEqualTo(nextOffset);
            nextOffset = batch.nextOffset();
        }
    }

    @ParameterizedTest
    @CsvSource({"1", "2"})
    void aCorruptBatchDoesNotGetANewChecksum(byte magic) {
        ByteBuffer fetched = batch(magic, "none", 0);
        fetched.put(fetched.limit() - 2, (byte) '!');

        assertThatThrownBy(() -> copy(fetched, 0))
                .isInstanceOf(CopyException.class)
                .hasMessageContaining("old-0");
    }

    @Test
    void aLogContinuesInsideABatchFromBefore1970() {
        var writer =
                new BatchWriter(io.taffrail.protocol.records.Compression.NONE, Integer.MAX_VALUE);
        for (long timestampMs : List.of(-9_000L, -5_000L, Long.MIN_VALUE, 7L)) {
            writer.append(timestampMs, null, new byte[1], List.of());
        }

        assertThat(copy(writer.build(), 1).records())
                .extracting(each -> each.offset() + " " + each.timestamp())
                .containsExactly("1 -5000", "2 " + Long.MIN_VALUE, "3 7");
    }

    private static ByteBuffer batch(byte magic, String codec, long... offsets) {
        var builder =
                MemoryRecords.builder(
                        ByteBuffer.allocate(1_000),
                        magic,
                        Compression.of(codec).build(),
                        TimestampType.CREATE_TIME,
                        offsets[0]);
        for (long offset : offsets) {
            builder.appendWithOffset(
                    offset, 1_000, null, ("value-" + offset).getBytes(StandardCharsets.UTF_8));
        }
        return builder.build().buffer();
    }

    private static MemoryRecords copy(ByteBuffer batches, long offset) {
        List<ByteBuffer> pieces = new ArrayList<>();
        Chunk.of(
                        PARTITION,
                        new Fetched(0, false, false, -1, 0, 100, 100, batches, List.of()),
                        offset)
                .addTo(new RestoredBatches(offset, -1, pieces::add));
        return MemoryRecords.readableRecords(Rebatching.joined(pieces));
    }
}

package io.taffrail.cli.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.cli.schema.ClusterSchemas;
import io.taffrail.cli.schema.SchemaDecoder;
import io.taffrail.sql.RecordParts;
import io.taffrail.sql.ScannedRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.MockConsumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ReadingTest {

    private static final long MB = 1 << 20;

    private static OffsetRange range(int partition, long start, long end) {
        return new OffsetRange(new TopicPartition("t", partition), start, end);
    }

    @Test
    void theNewestRecordsAreTheSameShareOfEachPartition() {
        List<OffsetRange> all = List.of(range(0, 100, 200), range(1, 0, 300));

        assertThat(OffsetRange.newest(all, 40))
                .containsExactly(range(0, 190, 200), range(1, 270, 300));
        assertThat(OffsetRange.newest(all, 400)).isEqualTo(all);
        assertThat(OffsetRange.newest(List.of(), 400)).isEmpty();
    }

    @Test
    void piecesCoverTheWholeRange() {
        assertThat(range(0, 5, 12).pieces(3))
                .containsExactly(range(0, 5, 8), range(0, 8, 11), range(0, 11, 12));
    }

    @Test
    void theEngineGetsTheMemoryThatTheHeapDoesNotNeed() {
        assertThat(MemoryShare.engineBytes("2g", 0, 384 * MB)).isEqualTo(1_536 * MB);
        assertThat(MemoryShare.engineBytes(null, 16_384 * MB, 384 * MB)).isEqualTo(3_584 * MB);
        assertThat(MemoryShare.engineBytes(null, 512 * MB, 384 * MB)).isEqualTo(128 * MB);
        assertThatThrownBy(() -> MemoryShare.engineBytes("500M", 0, 384 * MB))
                .hasMessage("--memory 500M is too low. A query requires at least 640m.");
        assertThatThrownBy(() -> MemoryShare.engineBytes("lots", 0, 384 * MB))
                .hasMessageContaining("such as 2g or 900m");
    }

    @Test
    void recordsThatAreDeletedDuringAQueryAreReportedAndTheRestIsRead() {
        var partition = new TopicPartition("t", 0);
        var consumer = new MockConsumer<byte[], byte[]>("none");
        consumer.updateBeginningOffsets(Map.of(partition, 8L));
        consumer.schedulePollTask(() ->
                consumer.setPollException(new OffsetOutOfRangeException(Map.of(partition, 0L))));
        consumer.schedulePollTask(
                () -> consumer.addRecord(new ConsumerRecord<>("t", 0, 8, null, null)));
        List<String> notes = new ArrayList<>();
        var decoder =
                new RecordDecoder(new SchemaDecoder(new ClusterSchemas(null)), RecordParts.VALUE);

        try (var reader =
                new KafkaRecordReader(
                        consumer,
                        new ArrayDeque<>(List.of(range(0, 0, 9))),
                        decoder,
                        new ReadProgress(),
                        () -> false,
                        () -> {},
                        notes::add)) {
            assertThat(reader.next()).extracting(ScannedRecord::offset).containsExactly(8L);
            assertThat(reader.next()).isEmpty();
        }
        assertThat(notes).singleElement().asString().contains("Offsets 0 to 7 were deleted");
    }
}

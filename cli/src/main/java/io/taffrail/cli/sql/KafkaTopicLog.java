package io.taffrail.cli.sql;

import io.taffrail.sql.RecordParts;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ScannedRecord;
import io.taffrail.sql.TopicLog;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/** The records of a topic between the offsets that were found when the statement began. */
record KafkaTopicLog(
        List<ConsumerRecord<byte[], byte[]>> sample,
        Supplier<RecordDecoder> sampleDecoder,
        Supplier<Optional<String>> newestType,
        List<OffsetRange> ranges,
        BiFunction<Queue<OffsetRange>, RecordParts, RecordReader> readers,
        ReadProgress progress)
        implements TopicLog {

    /** Small enough that all threads finish at about the same time, even with one partition. */
    private static final long PIECE_RECORDS = 250_000;

    @Override
    public List<ScannedRecord> newest() {
        return sample.stream().map(sampleDecoder.get()::decode).toList();
    }

    @Override
    public @Nullable String valueType() {
        return newestType.get().orElse(null);
    }

    @Override
    public long records() {
        return OffsetRange.records(ranges);
    }

    @Override
    public Supplier<RecordReader> scan(RecordParts parts) {
        Queue<OffsetRange> left = new ConcurrentLinkedQueue<>();
        ranges.forEach(range -> left.addAll(range.pieces(PIECE_RECORDS)));
        progress.expect(records());
        return () -> readers.apply(left, parts);
    }
}

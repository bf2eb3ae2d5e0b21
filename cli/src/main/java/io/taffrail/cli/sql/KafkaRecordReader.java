package io.taffrail.cli.sql;

import io.taffrail.cli.command.CommandFailure;
import io.taffrail.sql.RecordReader;
import io.taffrail.sql.ScannedRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Reads the remaining offset ranges one at a time. */
final class KafkaRecordReader implements RecordReader {

    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration STALL_TIMEOUT = Duration.ofSeconds(30);

    private final Consumer<byte[], byte[]> consumer;
    private final Queue<OffsetRange> left;
    private final RecordDecoder decoder;
    private final ReadProgress progress;
    private final BooleanSupplier isStopped;
    private final Runnable atEnd;
    private final java.util.function.Consumer<String> notes;
    private @Nullable OffsetRange range;

    /**
     * @param consumer must not reset its offsets
     * @param left shared with the other threads of the scan
     * @param isStopped whether to stop reading
     * @param atEnd throws if the records that were read are not valid
     */
    KafkaRecordReader(
            Consumer<byte[], byte[]> consumer,
            Queue<OffsetRange> left,
            RecordDecoder decoder,
            ReadProgress progress,
            BooleanSupplier isStopped,
            Runnable atEnd,
            java.util.function.Consumer<String> notes) {
        this.notes = notes;
        this.consumer = consumer;
        this.left = left;
        this.decoder = decoder;
        this.progress = progress;
        this.isStopped = isStopped;
        this.atEnd = atEnd;
    }

    @Override
    public List<ScannedRecord> next() {
        long lastProgressNs = System.nanoTime();
        while (true) {
            OffsetRange now = range == null ? begin() : range;
            if (now == null) {
                atEnd.run();
            }
            if (now == null || isStopped.getAsBoolean()) {
                return List.of();
            }
            long before = consumer.position(now.partition());
            List<ScannedRecord> records = read(now);
            long position = consumer.position(now.partition());
            if (position >= now.endOffset()) {
                range = null;
            } else if (position > before) {
                lastProgressNs = System.nanoTime();
            } else if (System.nanoTime() - lastProgressNs > STALL_TIMEOUT.toNanos()) {
                throw new CommandFailure(
                        ("No data from %s for %d s. Check whether it has a leader with"
                                        + " `taffrail topic describe %s`.")
                                .formatted(
                                        now.partition(),
                                        STALL_TIMEOUT.toSeconds(),
                                        now.partition().topic()));
            }
            if (!records.isEmpty()) {
                progress.add(records.size());
                return records;
            }
        }
    }

    private @Nullable OffsetRange begin() {
        OffsetRange next = left.poll();
        if (next != null) {
            consumer.assign(Set.of(next.partition()));
            consumer.seek(next.partition(), next.startOffset());
        }
        range = next;
        return next;
    }

    private List<ScannedRecord> read(OffsetRange now) {
        ConsumerRecords<byte[], byte[]> polled;
        try {
            polled = consumer.poll(POLL);
        } catch (OffsetOutOfRangeException e) {
            skipDeleted(now);
            return List.of();
        }
        List<ScannedRecord> records = new ArrayList<>(polled.count());
        for (ConsumerRecord<byte[], byte[]> record : polled) {
            if (record.offset() < now.endOffset()) {
                records.add(decoder.decode(record));
            }
        }
        return records;
    }

    private void skipDeleted(OffsetRange now) {
        TopicPartition partition = now.partition();
        long position = consumer.position(partition);
        long start = consumer.beginningOffsets(Set.of(partition)).getOrDefault(partition, 0L);
        if (start <= position) {
            throw new CommandFailure(
                    "%s no longer has offset %d, because it was truncated or recreated during the query. Run the query again."
                            .formatted(partition, position));
        }
        notes.accept(
                "%s: Offsets %d to %d were deleted during the query, so the result omits them."
                        .formatted(partition, position, Math.min(start, now.endOffset()) - 1));
        consumer.seek(partition, start);
    }

    @Override
    public void close() {
        consumer.close();
    }
}

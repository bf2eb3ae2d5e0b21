package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.LogFollower;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.records.BatchReader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a coordinator partition to its end. The end offset is requested under this owner's leader
 * epoch. A write from an earlier epoch is either before that offset or never appended, because the
 * leader rejects it from then on, and does not return an end offset until its whole log is
 * replicated.
 */
final class CoordinatorLoader<E> implements LogFollower.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorLoader.class);
    private final LogFollower log;
    private final TopicPartition partition;
    private final CoordinatorRecordCodec<E> codec;
    private final CoordinatorMemory memory;
    private final Consumer<E> onEntry;
    private final Runnable onOvertaken;
    private final LongConsumer onEnd;

    /**
     * @param onEntry receives each entry, in log order
     * @param onOvertaken called when compaction may have overtaken the load
     * @param onEnd called once with the offset after the last entry
     */
    CoordinatorLoader(
            CoordinatorPorts ports,
            TopicPartition partition,
            CoordinatorRecordCodec<E> codec,
            CoordinatorMemory memory,
            Consumer<E> onEntry,
            Runnable onOvertaken,
            LongConsumer onEnd) {
        this.memory = memory;
        this.log = new LogFollower(ports.reader(), ports.loop(), partition);
        this.partition = partition;
        this.codec = codec;
        this.onEntry = onEntry;
        this.onOvertaken = onOvertaken;
        this.onEnd = onEnd;
    }

    /** Reads the whole log. */
    void start() {
        log.findOffset(
                PartitionReader.LATEST,
                end ->
                        log.findOffset(
                                PartitionReader.EARLIEST,
                                start -> {
                                    log.seek(start);
                                    log.readTo(end, this, () -> onEnd.accept(log.position()));
                                }));
    }

    /** Requests only the end offset. */
    void findEnd() {
        log.findOffset(PartitionReader.LATEST, onEnd);
    }

    void abandon() {
        log.close();
    }

    @Override
    public void onRecord(BatchReader record) {
        ByteBuffer key = record.key();
        E entry = key == null ? null : read(key, record);
        if (entry != null) {
            onEntry.accept(entry);
        }
    }

    @Override
    public void onOvertaken() {
        onOvertaken.run();
    }

    /** Replaying from the start repeats entries in their order, which gives the same state. */
    @Override
    public void onOutOfRange() {
        start();
    }

    private @Nullable E read(ByteBuffer key, BatchReader record) {
        try {
            ByteBuffer value = record.value();
            memory.count(key, value);
            return codec.read(key, value);
        } catch (RuntimeException unreadable) {
            LOG.warn(
                    "skipping the unreadable record at offset {} of {}",
                    record.offset(),
                    partition,
                    unreadable);
            return null;
        }
    }
}

package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.link.LogFollower;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.protocol.records.BatchReader;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads a shard's partition to its end. The end is asked for under the shard's leader epoch: what
 * was written under an earlier one lies before it or is nowhere, because the leader refuses it from
 * then on and tells no end before all that it has is replicated.
 */
final class ShardLoad<E> implements LogFollower.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(ShardLoad.class);
    private final LogFollower log;
    private final TopicPartition partition;
    private final EntryCodec<E> codec;
    private final ShardMemory memory;
    private final Consumer<E> onEntry;
    private final LongConsumer onEnd;

    /**
     * @param onEntry each entry, in the order of the log
     * @param onEnd called once with the offset after the last
     */
    ShardLoad(
            ShardPorts ports,
            TopicPartition partition,
            EntryCodec<E> codec,
            ShardMemory memory,
            Consumer<E> onEntry,
            LongConsumer onEnd) {
        this.memory = memory;
        this.log = new LogFollower(ports.reader(), ports.loop(), partition);
        this.partition = partition;
        this.codec = codec;
        this.onEntry = onEntry;
        this.onEnd = onEnd;
    }

    /** Reads all of the log. */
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

    /** Asks only for the end. */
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

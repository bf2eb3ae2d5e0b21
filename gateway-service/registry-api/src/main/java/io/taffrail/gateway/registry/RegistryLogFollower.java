package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LogFollower;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntryCodec;
import io.taffrail.schema.RegistryEntryCodec.UnreadableEntry;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the committed records of the registry's topic. Confined to the loop. */
final class RegistryLogFollower implements LogFollower.Listener {

    private static final Logger LOG = LoggerFactory.getLogger(RegistryLogFollower.class);

    private final PartitionReader reader;
    private final Loop loop;
    private final TopicPartition partition;
    private final Consumer<RegistryImage> onImage;

    private final List<Waiting> waiting = new ArrayList<>();
    private Runnable onBegin = () -> {};

    private RegistryImage image = RegistryImage.EMPTY;

    /** Replaced when the log is read again, so that earlier responses are ignored. */
    private LogFollower log;

    private byte @Nullable [] soughtMark;
    private boolean isMarkFound;

    private boolean exists;

    private record Waiting(long offset, Runnable task) {}

    /**
     * @param onImage receives each new image, on the loop
     */
    RegistryLogFollower(
            PartitionReader reader,
            Loop loop,
            TopicPartition partition,
            Consumer<RegistryImage> onImage) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.loop = loop;
        this.partition = partition;
        this.onImage = onImage;
        this.log = new LogFollower(this.reader, loop, partition);
    }

    /** Sets the task that runs whenever the log is read from its start. */
    void onBegin(Runnable task) {
        onBegin = task;
    }

    /** Reads the log from its start, and then follows it. */
    void begin() {
        reset();
        exists = true;
        log.findOffset(
                PartitionReader.EARLIEST,
                first -> {
                    log.seek(first);
                    log.readTo(Long.MAX_VALUE, this, () -> {});
                });
        onBegin.run();
    }

    /** The topic does not exist, so nothing is registered. */
    void stop() {
        reset();
        exists = false;
        onBegin.run();
    }

    /** Whether the log exists. */
    boolean exists() {
        return exists;
    }

    private void reset() {
        log.close();
        log = new LogFollower(reader, loop, partition);
        image = RegistryImage.EMPTY;
        waiting.clear();
        onImage.accept(image);
    }

    RegistryImage image() {
        return image;
    }

    /** The offset after the last record in the image. */
    long position() {
        return log.position();
    }

    /** Runs the task once everything before that offset is in the image. */
    void await(long offset, Runnable task) {
        if (log.position() >= offset) {
            task.run();
        } else {
            waiting.add(new Waiting(offset, task));
        }
    }

    /** Requests the end offset of the committed records, and retries until the leader responds. */
    void requestEndOffset(Consumer<Long> onEnd) {
        log.findOffset(PartitionReader.LATEST, onEnd::accept);
    }

    /** Watches for a record with the mark among the records read from now on. */
    void watchForMark(byte[] mark) {
        soughtMark = mark;
        isMarkFound = false;
    }

    boolean isMarkFound() {
        return isMarkFound;
    }

    /**
     * Applies the entries that this gateway has written at the current position, without reading
     * them back.
     */
    void applyWritten(List<RegistryEntry> written) {
        written.forEach(entry -> image = image.evolve(entry));
        log.seek(log.position() + written.size());
        onProgress();
    }

    @Override
    public void onProgress() {
        long next = log.position();
        onImage.accept(image);
        List<Waiting> reached = waiting.stream().filter(each -> each.offset <= next).toList();
        waiting.removeAll(reached);
        reached.forEach(each -> each.task.run());
    }

    @Override
    public void onOutOfRange() {
        LOG.warn(
                "{} no longer has offset {}: rereading it from the start",
                partition,
                log.position());
        begin();
    }

    @Override
    public void onRecord(BatchReader record) throws CorruptBatchException {
        byte[] mark = soughtMark;
        if (mark != null) {
            record.forEachHeader((_, value) ->
                    isMarkFound |= value != null && Arrays.equals(mark, bytes(value)));
        }
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        try {
            image =
                    image.evolve(
                            RegistryEntryCodec.read(
                                    key == null ? new byte[0] : bytes(key),
                                    value == null ? null : bytes(value)));
        } catch (UnreadableEntry e) {
            LOG.error("skipping the record of {} at offset {}", partition, record.offset(), e);
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}

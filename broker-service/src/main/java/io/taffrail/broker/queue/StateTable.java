package io.taffrail.broker.queue;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueStateChange;
import io.taffrail.protocol.wire.QueueStateResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of one partition of the state topic, in one leader epoch of that partition. A change
 * applies at once. Every request appends the key's current value and is confirmed when that is
 * replicated, so neither a failed append nor a deposed table can confirm anything.
 */
final class StateTable {

    private static final Logger LOG = LoggerFactory.getLogger(StateTable.class);
    private static final int VERSION = 0;
    private static final int ENTRY_BYTES = 256;
    private static final int READ_BYTES_AT_ONCE = 4 << 20;
    private static final long REPLICATION_MS = 2_000;

    /**
     * @param metadataIndex the index of an image that contains the entry's topic
     */
    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(
            int leaderEpoch, long sequence, long metadataMs, long metadataIndex, byte[] state) {}

    final Partition partition;
    private final int leaderEpoch;
    private final QueuePorts ports;
    private final Map<QueueKey, Entry> entries = new LinkedHashMap<>();
    private long nextOffset;
    private boolean isLoaded;
    private boolean isReading;
    private boolean isClosed;
    private String unavailableReason = "is loading";

    StateTable(Partition partition, int leaderEpoch, QueuePorts ports) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.ports = ports;
    }

    boolean isCurrent() {
        PartitionView view = partition.view();
        return !isClosed && view != null && view.isLeader() && view.leaderEpoch() == leaderEpoch;
    }

    void change(QueueStateChange change, Consumer<QueueStateResult> done) {
        if (!isLoaded && !isReading) {
            read();
        }
        MetadataImage image = ports.image().get();
        QueueKey key = change.key();
        Entry stored = entries.get(key);
        if (!isLoaded || image.topic(key.topicId()) == null) {
            done.accept(
                    QueueStateResult.failed(
                            ErrorCode.OFFSET_NOT_AVAILABLE,
                            partition.id()
                                    + " "
                                    + (isLoaded
                                            ? "does not know the topic yet"
                                            : unavailableReason)));
        } else if (isFenced(change, stored)) {
            done.accept(
                    QueueStateResult.failed(
                            ErrorCode.FENCED_LEADER_EPOCH,
                            "another leader has taken over the state"));
        } else if (stored == null && change.state().length > 0 && ports.memory().isExhausted()) {
            done.accept(
                    QueueStateResult.failed(
                            ErrorCode.OFFSET_NOT_AVAILABLE,
                            "there is no memory for another queue (pool queue_state): delete unused groups, or increase TAFFRAIL_HEAP"));
        } else {
            if (stored == null || isNewer(change, stored)) {
                byte[] state = change.isLoad() && stored != null ? stored.state : change.state();
                put(
                        key,
                        state.length == 0
                                ? null
                                : new Entry(
                                        change.leaderEpoch(),
                                        change.sequence(),
                                        change.metadataMs(),
                                        image.appliedIndex(),
                                        state));
            }
            append(key, change.isLoad(), done);
        }
    }

    /** Only the leader epoch that loaded the state last can write it. */
    private static boolean isFenced(QueueStateChange change, @Nullable Entry stored) {
        if (stored == null) {
            return !change.isLoad() && change.state().length > 0;
        }
        return change.isLoad()
                ? change.leaderEpoch() < stored.leaderEpoch && !takesOver(change, stored)
                : change.leaderEpoch() != stored.leaderEpoch;
    }

    private static boolean isNewer(QueueStateChange change, Entry stored) {
        return change.leaderEpoch() > stored.leaderEpoch
                || change.sequence() >= stored.sequence
                || takesOver(change, stored);
    }

    /** After the controller is restored from a backup, leader epochs repeat, but times do not. */
    private static boolean takesOver(QueueStateChange change, Entry stored) {
        return change.isLoad() && change.metadataMs() > stored.metadataMs;
    }

    private void put(QueueKey key, @Nullable Entry entry) {
        Entry before = entry == null ? entries.remove(key) : entries.put(key, entry);
        ports.memory().add(bytesOf(key, entry) - bytesOf(key, before));
    }

    private static long bytesOf(QueueKey key, @Nullable Entry entry) {
        return entry == null ? 0 : ENTRY_BYTES + key.group().length() + entry.state.length;
    }

    private void append(QueueKey key, boolean returnsState, Consumer<QueueStateResult> done) {
        Entry entry = entries.get(key);
        var keyBytes = new FieldWriter();
        keyBytes.u8(VERSION);
        key.write(keyBytes);
        var value = new FieldWriter();
        if (entry != null) {
            LongStream.of(entry.leaderEpoch, entry.sequence, entry.metadataMs, entry.metadataIndex)
                    .forEach(value::number);
            value.bytes(entry.state);
        }
        var writer = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        writer.append(
                ports.clock().nowMs(),
                keyBytes.toBytes(),
                entry == null ? null : value.toBytes(),
                List.of());
        ByteBuffer batch = writer.build();
        new BatchHeader().wrap(batch, 0).partitionLeaderEpoch(leaderEpoch);
        byte[] state = returnsState && entry != null ? entry.state : new byte[0];
        partition.append(
                new PendingAppend(
                        new AppendRequest(batch, AppendOrigin.COORDINATOR),
                        Acks.ALL,
                        ports.clock().nanoTime() + REPLICATION_MS * 1_000_000,
                        () -> {},
                        result ->
                                done.accept(
                                        result instanceof AppendResult.Rejected rejected
                                                ? QueueStateResult.failed(
                                                        ErrorCode.OFFSET_NOT_AVAILABLE,
                                                        rejected.rejected().message())
                                                : new QueueStateResult(null, state))));
    }

    /** An earlier leader may have confirmed anything that was in the log at the election. */
    private static boolean isFullyVisible(PartitionView view) {
        return view.isHighWatermarkCurrent();
    }

    private void read() {
        isReading = false;
        PartitionView view = partition.view();
        if (view == null || !isCurrent() || !isFullyVisible(view)) {
            return;
        }
        var log =
                new NonBlockingLog(
                        partition.id(),
                        view.log(),
                        view.log(),
                        () -> partition.loop().execute(this::read));
        var cursor = new BatchCursor(log, view.highWatermark());
        nextOffset = Math.max(nextOffset, view.log().logStartOffset());
        try {
            for (long bytes = 0; cursor.moveTo(nextOffset); bytes += cursor.header.sizeInBytes()) {
                if (bytes > READ_BYTES_AT_ONCE) {
                    isReading = true;
                    partition.loop().execute(this::read);
                    return;
                }
                cursor.forEachRecord(this::replay);
                nextOffset = cursor.header.nextOffset();
            }
            isLoaded = true;
            removeDeletedTopics();
        } catch (ColdReadException e) {
            isReading = true;
        } catch (IOException | UnreadableMetadata e) {
            unavailableReason = "cannot be read at offset " + nextOffset + ": " + e.getMessage();
            LOG.debug("{} {}", partition.id(), unavailableReason, e);
            if (e instanceof IOException unreadable) {
                partition.onUnreadable(unreadable);
            }
        }
    }

    private void replay(BatchReader record) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        if (key == null || !key.hasRemaining() || key.get() != VERSION) {
            throw new UnreadableMetadata("the record has an unknown key format");
        }
        var in = value == null ? null : new FieldReader(value);
        put(
                QueueKey.read(new FieldReader(key)),
                in == null
                        ? null
                        : new Entry(
                                in.integer(), in.number(), in.number(), in.number(), in.bytes()));
    }

    void removeDeletedTopics() {
        MetadataImage image = ports.image().get();
        List<QueueKey> gone =
                entries.entrySet().stream()
                        .filter(each ->
                                isLoaded
                                        && each.getValue().metadataIndex <= image.appliedIndex()
                                        && image.topic(each.getKey().topicId()) == null)
                        .map(Map.Entry::getKey)
                        .toList();
        for (QueueKey key : gone) {
            put(key, null);
            // If the tombstone is lost, the next leader writes it again.
            append(key, false, _ -> {});
        }
    }

    void close() {
        isClosed = true;
        List.copyOf(entries.keySet()).forEach(key -> put(key, null));
    }
}

package io.taffrail.copy.backup;

import io.taffrail.copy.backup.LogScan.Checkpoint;
import io.taffrail.copy.backup.Manifest.Index;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Range;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/** Collects the batches of one partition into objects, and uploads them. */
final class RangeWriter implements LogScan.Sink {

    /** A manifest lists this fraction of an index, so that an index is rarely rewritten. */
    private static final int UNINDEXED_DIVISOR = 128;

    private final Repository repository;
    private final Indexes stored;
    private final String prefix;
    private final Limits limits;
    private final long compactedMs;
    private final List<Index> indexes;
    private final List<Range> ranges;
    private final Consumer<Partition> onChange;

    private long startOffset;
    private byte[] buffer = new byte[0];
    private int size;
    private long baseOffset;
    private long endOffset;
    private int lastEpoch;
    private long oldestMs;
    private Checkpoint checked = Checkpoint.NONE;

    /**
     * @param earlier the copy that the new ranges continue
     * @param onChange receives the whole copy after each upload
     */
    RangeWriter(
            Repository repository,
            String backupId,
            PartitionRef partition,
            Limits limits,
            Partition earlier,
            Consumer<Partition> onChange) {
        this.repository = repository;
        this.prefix =
                Repository.prefixOf(backupId) + partition.topicId() + "-" + partition.number();
        this.stored = new Indexes(repository);
        this.limits = limits;
        this.compactedMs = earlier.compactedMs();
        this.indexes = new ArrayList<>(earlier.indexes());
        this.ranges = new ArrayList<>(earlier.ranges());
        this.startOffset = earlier.startOffset();
        this.onChange = onChange;
    }

    @Override
    public void add(ByteBuffer batches, BatchHeader header) {
        int objectBytes = limits.objectBytes();
        int bytes = header.sizeInBytes();
        if (size + bytes > objectBytes) {
            upload();
        }
        if (size == 0) {
            baseOffset = header.baseOffset();
            oldestMs = Long.MAX_VALUE;
        }
        if (size + bytes > buffer.length) {
            buffer =
                    Arrays.copyOf(
                            buffer,
                            Math.max(size + bytes, Math.min(objectBytes, 4 * (size + bytes))));
        }
        batches.get(header.position(), buffer, size, bytes);
        size += bytes;
        endOffset = header.nextOffset();
        lastEpoch = header.partitionLeaderEpoch();
        oldestMs = header.maxTimestamp() < 0 ? oldestMs : Math.min(oldestMs, header.maxTimestamp());
    }

    @Override
    public void dependOn(Checkpoint checkpoint) {
        checked = checkpoint;
    }

    @Override
    public void clear(long newStartOffset) {
        startOffset = newStartOffset;
        size = 0;
        indexes.clear();
        ranges.clear();
        onChange.accept(Partition.empty(compactedMs));
    }

    /** Uploads the rest, and returns the copy. A later scan can add to it. */
    Partition finish(LogScan.Result scanned) {
        upload();
        buffer = new byte[0];
        deleteBefore(scanned.startOffset());
        index();
        return new Partition(
                startOffset,
                scanned.endOffset(),
                scanned.lastEpoch(),
                scanned.checked().offset(),
                scanned.checked().crc(),
                compactedMs,
                List.copyOf(indexes),
                List.copyOf(ranges));
    }

    private void deleteBefore(long offset) {
        if (offset == startOffset) {
            return;
        }
        startOffset = offset;
        ranges.removeIf(range -> range.endOffset() <= offset);
        indexes.removeIf(index -> index.endOffset() <= offset);
        if (!indexes.isEmpty()) {
            Index first = indexes.getFirst();
            indexes.set(0, Indexes.describe(first.object(), read(first)));
        }
    }

    /** Moves ranges into indexes, but keeps the last large one and the small ones after it. */
    private void index() {
        int movable = ranges.size() - 1;
        while (movable > 0 && limits.isSmall(ranges.get(movable).bytes())) {
            movable--;
        }
        if (movable < Math.max(1, limits.indexObjects() / UNINDEXED_DIVISOR)) {
            return;
        }
        List<Range> moved = new ArrayList<>();
        if (!indexes.isEmpty() && indexes.getLast().objects() < limits.indexObjects()) {
            moved.addAll(read(indexes.removeLast()));
        }
        moved.addAll(ranges.subList(0, movable));
        ranges.subList(0, movable).clear();
        moved.stream()
                .gather(Gatherers.windowFixed(limits.indexObjects()))
                .forEach(window -> indexes.add(stored.write(prefix, window)));
    }

    private List<Range> read(Index index) {
        try {
            return stored.read(index, startOffset);
        } catch (Indexes.Damaged e) {
            throw new CopyException(
                    "%s in %s. Check for lifecycle rules. The next backup copies its partition again.",
                    String.valueOf(e.getMessage()), repository.url());
        }
    }

    private void upload() {
        if (size == 0) {
            return;
        }
        int checksum = Repository.checksum(buffer, size);
        // After a restart, the same offsets can have other bytes.
        String key = "%s-%d-%d-%08x".formatted(prefix, baseOffset, endOffset, checksum);
        repository.put(key, buffer, size);
        ranges.add(
                new Range(
                        key,
                        endOffset,
                        lastEpoch,
                        checked.offset(),
                        checked.crc(),
                        oldestMs,
                        size,
                        checksum));
        size = 0;
        index();
        onChange.accept(Partition.endingWith(startOffset, compactedMs, indexes, ranges));
    }
}

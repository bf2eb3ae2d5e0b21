package io.taffrail.backup;

import io.taffrail.backup.LogScan.Checkpoint;
import io.taffrail.backup.Manifest.Partition;
import io.taffrail.backup.Manifest.Range;
import io.taffrail.backup.api.PartitionRef;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/** Collects the batches of one partition into objects, and uploads them. */
final class RangeWriter implements LogScan.Sink {

    private final Repository repository;
    private final String prefix;
    private final int objectBytes;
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
            int objectBytes,
            Partition earlier,
            Consumer<Partition> onChange) {
        this.repository = repository;
        this.prefix =
                Repository.prefixOf(backupId) + partition.topicId() + "-" + partition.number();
        this.objectBytes = objectBytes;
        this.ranges = new ArrayList<>(earlier.ranges());
        this.startOffset = earlier.startOffset();
        this.onChange = onChange;
    }

    @Override
    public void add(ByteBuffer batches, BatchHeader header) {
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
        ranges.clear();
        onChange.accept(Partition.endingWith(startOffset, ranges));
    }

    /** Uploads the rest, and returns the ranges that have records from that offset on. */
    List<Range> finish(long fromOffset) {
        upload();
        return ranges.stream().filter(range -> range.endOffset() > fromOffset).toList();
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
        onChange.accept(Partition.endingWith(startOffset, ranges));
    }
}

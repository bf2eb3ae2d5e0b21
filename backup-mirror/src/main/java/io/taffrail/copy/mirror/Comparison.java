package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Compares all records that a partition has in both clusters. Each cluster compacts by itself, so
 * in a compacted partition, one may lack a record as long as its key ends up with the same value.
 * In any partition, one may be ahead of the other with an erasure.
 */
final class Comparison {

    /** More keys than this are compared in several passes. Each takes about 80 bytes. */
    private static final int OPEN_KEYS_MAX = 200_000;

    private final Supplier<LogReader> sources;
    private final Supplier<LogReader> targets;
    private final boolean isCompacted;
    private final ErasedRecords erased;

    /** By the hash of its key, a value that one log lacks, and that nothing has replaced yet. */
    private final Map<Long, Single> open = new HashMap<>();

    private int passes = 1;
    private int pass;
    private long records;

    /**
     * @param records how many both logs have
     * @param difference a sentence about the first one, or null
     */
    record Result(long records, @Nullable String difference) {}

    private record Single(long offset, boolean isInSource) {}

    Comparison(Clusters clusters, PartitionRef source, PartitionRef target, boolean isCompacted) {
        this.sources = () -> new LogReader(clusters.source(), source, isCompacted, clusters.run());
        this.targets = () -> new LogReader(clusters.target(), target, isCompacted, clusters.run());
        this.isCompacted = isCompacted;
        this.erased = new ErasedRecords(clusters, source, target);
    }

    Result compare() {
        while (pass < passes) {
            open.clear();
            records = 0;
            String difference = comparePass();
            if (difference != null) {
                return new Result(records, difference);
            }
            if (open.size() > OPEN_KEYS_MAX) {
                passes *= 4;
                pass = 0;
            } else {
                pass++;
            }
        }
        return new Result(records, null);
    }

    private @Nullable String comparePass() {
        LogReader source = sources.get();
        LogReader target = targets.get();
        target.at(0);
        source.at(target.startOffset());
        long endOffset = Math.min(source.stableOffset(), target.stableOffset());
        long offset = Math.max(source.startOffset(), target.startOffset());
        while (offset < endOffset && open.size() <= OPEN_KEYS_MAX) {
            Chunk original = source.at(offset);
            Chunk copy = target.at(offset);
            long startOffset = Math.max(source.startOffset(), target.startOffset());
            if (startOffset > offset) {
                open.clear();
                offset = startOffset;
                continue;
            }
            long to = Math.min(endOffset, Math.min(original.endOffset(), copy.endOffset()));
            long differing =
                    RecordCursor.compare(
                            original,
                            copy,
                            offset,
                            to,
                            this::onEqual,
                            (record, isInSource) ->
                                    onSingle(record, isInSource)
                                            || erased.explains(
                                                    record,
                                                    isInSource,
                                                    isInSource ? copy : original));
            if (differing >= 0) {
                return original.isRewrittenAt(differing) && !copy.isRewrittenAt(differing)
                        ? "The target still has the record at offset %d, which the source has removed."
                                .formatted(differing)
                        : "The records differ at offset %d.".formatted(differing);
            }
            offset = to;
        }
        if (open.size() > OPEN_KEYS_MAX) {
            return null;
        }
        // Either log may have been compacted with records that the other does not have yet.
        long sourceOffset = readRest(source, offset);
        readRest(target, offset);
        readRest(source, sourceOffset);
        return firstRemaining();
    }

    private void onEqual(RecordCursor record) {
        records++;
        close(record);
    }

    private void close(RecordCursor record) {
        if (!open.isEmpty()) {
            open.remove(record.keyHash());
        }
    }

    private boolean onSingle(RecordCursor record, boolean isInSource) {
        if (!isCompacted || !record.hasKey()) {
            return isCompacted;
        }
        long key = record.keyHash();
        Single earlier = open.get(key);
        if (!record.isTombstone() && Math.floorMod(key, passes) == pass) {
            open.put(key, new Single(record.offset(), isInSource));
        } else if (earlier != null && earlier.isInSource() == isInSource) {
            open.remove(key);
        }
        return true;
    }

    /** Returns the offset that it has reached. */
    private long readRest(LogReader log, long fromOffset) {
        long offset = fromOffset;
        for (boolean isAtEnd = false; !isAtEnd && !open.isEmpty(); ) {
            Chunk chunk = log.fetch(offset);
            try (var record = new RecordCursor(chunk, offset, chunk.endOffset())) {
                for (; record.offset() != RecordCursor.END; record.next()) {
                    close(record);
                }
            }
            offset = chunk.endOffset();
            isAtEnd = offset >= log.stableOffset();
        }
        return offset;
    }

    /** A value may have been removed since it was read, together with its tombstone. */
    private @Nullable String firstRemaining() {
        LogReader source = sources.get();
        LogReader target = targets.get();
        for (Single value :
                open.values().stream().sorted(Comparator.comparingLong(Single::offset)).toList()) {
            long offset = value.offset();
            Chunk original = source.at(offset);
            Chunk copy = target.at(offset);
            try (var record =
                    new RecordCursor(value.isInSource() ? original : copy, offset, offset + 1)) {
                if (record.offset() == offset
                        && offset >= Math.max(source.startOffset(), target.startOffset())
                        && !erased.explains(
                                record, value.isInSource(), value.isInSource() ? copy : original)) {
                    return value.isInSource()
                            ? "The target lacks the record at offset %d.".formatted(offset)
                            : "The target still has the record at offset %d, whose key the source has deleted. Compaction removed the tombstone before it was copied."
                                    .formatted(offset);
                }
            }
        }
        return null;
    }
}

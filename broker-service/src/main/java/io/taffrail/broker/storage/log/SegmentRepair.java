package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.log.Inspection.Finding;
import io.taffrail.broker.storage.segment.BatchVerifier;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Finds damaged batches in a segment and overwrites them in place. Committed data is byte-identical
 * on all replicas until it is compacted, so another replica's batch fits exactly. Nothing else in
 * the log is modified, and a crash during the repair leaves damage that is found again. Replicas
 * compact independently, so a batch that either side may have compacted is used only if it is
 * proven to be the same.
 *
 * <p>Confined to the loop that owns the log.
 */
final class SegmentRepair {

    private final LogState state;
    private final BatchHeader header = new BatchHeader();

    SegmentRepair(LogState state) {
        this.state = state;
    }

    /** Continues the scan for about that many bytes, and stops before that offset. */
    Inspection inspect(Inspection at, int bytes, long upToOffset) throws IOException {
        Segment segment = find(at);
        if (segment == null) {
            return at.found(at.position(), at.offset(), Finding.END);
        }
        var verifier = new BatchVerifier(segment, at.position(), at.offset(), segment.sizeBytes());
        long until = at.position() + bytes;
        while (!verifier.isAtEnd() && verifier.offset() < upToOffset) {
            if (!verifier.next()) {
                return at.found(verifier.position(), verifier.offset(), Finding.DAMAGE);
            }
            if (verifier.position() >= until) {
                return at.found(verifier.position(), verifier.offset(), Finding.MORE);
            }
        }
        // Segments that were removed or truncated by hand leave no damaged byte behind.
        long wantedEnd = Math.min(upToOffset, endOffsetOf(segment));
        boolean isShort = verifier.offset() < wantedEnd && state.logStartOffset() < wantedEnd;
        return at.found(
                verifier.position(), verifier.offset(), isShort ? Finding.DAMAGE : Finding.END);
    }

    private long endOffsetOf(Segment segment) {
        int after = state.segments.indexOf(segment) + 1;
        return after == state.segments.size()
                ? state.endOffset()
                : state.segments.get(after).baseOffset();
    }

    /** Whether the segment ends before the damaged batch does, so that no copy of it fits. */
    boolean endsEarly(Inspection at) throws IOException {
        Segment segment = find(at);
        if (segment == null) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
        return segment.file().read(bytes, at.position()) < BatchHeader.SIZE_BYTES
                || at.position() + header.wrap(bytes, 0).sizeInBytes() > segment.sizeBytes();
    }

    private @Nullable Segment find(Inspection at) {
        for (Segment each : state.segments) {
            if (each.baseOffset() == at.segmentBaseOffset()) {
                return each;
            }
        }
        return null;
    }

    /**
     * Overwrites the damage with another replica's batch. The batch must have the same leader
     * epoch: a replica that has not yet truncated an earlier leader's records could have a
     * different record there.
     *
     * @param batches the replica's batches from the damaged offset on
     * @return where to continue the scan, or null if the replica's batch does not match
     */
    @Nullable Inspection repair(Inspection at, ByteBuffer batches) throws IOException {
        Segment segment = find(at);
        if (segment == null || batches.remaining() < BatchHeader.SIZE_BYTES) {
            return null;
        }
        int start = batches.position();
        header.wrap(batches, start);
        int sizeBytes = header.sizeInBytes();
        boolean isFit =
                header.magic() == BatchHeader.MAGIC
                        && header.baseOffset() == at.offset()
                        && header.partitionLeaderEpoch()
                                == state.epochs()
                                        .epochOf(Math.max(at.offset(), state.logStartOffset()))
                        && sizeBytes >= BatchHeader.SIZE_BYTES
                        && sizeBytes <= batches.remaining()
                        && at.position() + sizeBytes <= segment.sizeBytes()
                        && header.isCrcValid();
        if (!isFit || !isSameBatch(segment, at.position())) {
            return null;
        }
        // A running compaction has looked for aborted transactions only up to the damage.
        state.generation.incrementAndGet();
        segment.file().overwrite(batches.slice(start, sizeBytes), at.position());
        return at.found(at.position() + sizeBytes, header.nextOffset(), Finding.MORE);
    }

    /** Whether the batch in {@link #header} is the one that was written at that position. */
    private boolean isSameBatch(Segment segment, long position) throws IOException {
        if (headerAt(segment, position).crc() == header.crc()) {
            return true;
        }
        return !header.isCompacted()
                && (!state.mayBeCompacted()
                        || isFollowed(
                                segment, position + header.sizeInBytes(), header.nextOffset()));
    }

    private static BatchHeader headerAt(Segment segment, long position) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(BatchHeader.SIZE_BYTES);
        segment.file().read(bytes, position);
        return new BatchHeader().wrap(bytes, 0);
    }

    /** Whether the log continues at that position with that offset. */
    private boolean isFollowed(Segment segment, long position, long offset) throws IOException {
        return offset
                == (position < segment.sizeBytes()
                        ? headerAt(segment, position).baseOffset()
                        : endOffsetOf(segment));
    }

    /** Syncs the repaired batches immediately, because no client request would trigger it. */
    void finish(Inspection at) throws IOException {
        Segment segment = find(at);
        if (segment != null) {
            segment.file().sync();
        }
    }
}

package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.LogRequests.Read;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.run.Run;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads one partition of either cluster in chunks, and retries until its leader responds. */
final class LogReader {

    private static final int FETCH_BYTES = 2 << 20;

    private final PublicCluster cluster;
    private final PartitionRef partition;
    private final boolean isCompacted;
    private final Run run;
    private final int fetchBytes;
    private Chunk chunk = Chunk.emptyUpTo(0);
    private long chunkOffset = Long.MAX_VALUE;
    private long startOffset;
    private long stableOffset = -1;

    LogReader(PublicCluster cluster, PartitionRef partition, boolean isCompacted, Run run) {
        this.cluster = cluster;
        this.partition = partition;
        this.isCompacted = isCompacted;
        this.run = run;
        this.fetchBytes = Math.min(FETCH_BYTES, run.limits().objectBytes());
    }

    /** As of the last fetch. */
    long startOffset() {
        return startOffset;
    }

    /** As of the last fetch. */
    long stableOffset() {
        return stableOffset;
    }

    /**
     * The chunk at that offset, or at the log start offset if that is higher. It is empty only at
     * the last stable offset.
     */
    Chunk at(long offset) {
        return chunkOffset <= offset && offset < chunk.endOffset() ? chunk : fetch(offset);
    }

    /** Like {@link #at}, but never a chunk that was fetched before. */
    Chunk fetch(long offset) {
        cluster.retry("read " + partition, () -> attempt(offset));
        run.onCopied(0, chunk.sizeBytes());
        return chunk;
    }

    private Chunk attempt(long wanted) throws IOException {
        Leader leader = cluster.requireLeader(partition);
        long offset = Math.max(wanted, startOffset);
        Outcome<Fetched> outcome = fetchFrom(leader, offset);
        if (outcome.isOutOfRange()) {
            var starts =
                    cluster.offsets(
                            leader.address(), Map.of(partition, leader.epoch()), Logs.EARLIEST);
            startOffset =
                    Math.max(startOffset, Objects.requireNonNull(starts.get(partition)).orThrow());
            offset = Math.max(offset, startOffset);
            outcome = fetchFrom(leader, offset);
        }
        if (outcome.isOutOfRange()) {
            throw new IOException("it has no offset " + offset);
        }
        Fetched fetched = outcome.orThrow();
        Chunk read =
                isCompacted
                                && fetched.isEmptyBeforeEnd(offset)
                                && cluster.isHole(leader, partition, offset, fetched.stableOffset())
                        ? Chunk.emptyUpTo(fetched.stableOffset())
                        : Chunk.of(partition, fetched, offset);
        // A new leader can report a lower stable offset for a moment.
        boolean isAtEnd =
                offset >= fetched.stableOffset() && fetched.stableOffset() >= stableOffset;
        if (fetched.highWatermark() < 0 || (read.endOffset() == offset && !isAtEnd)) {
            throw new IOException("its leader has returned no records at offset " + offset);
        }
        startOffset = Math.max(startOffset, fetched.startOffset());
        stableOffset = Math.max(stableOffset, fetched.stableOffset());
        chunkOffset = offset;
        chunk = read;
        return read;
    }

    private Outcome<Fetched> fetchFrom(Leader leader, long offset) throws IOException {
        var read = new Read(partition, leader.epoch(), offset, -1, fetchBytes);
        return Objects.requireNonNull(
                cluster.fetch(leader.address(), List.of(read), fetchBytes).get(partition));
    }
}

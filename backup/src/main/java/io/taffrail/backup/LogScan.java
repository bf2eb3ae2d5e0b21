package io.taffrail.backup;

import io.taffrail.backup.api.Logs;
import io.taffrail.backup.api.PartitionRef;
import io.taffrail.backup.run.BackupException;
import io.taffrail.backup.run.Run;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.CommittedBatches;
import java.nio.ByteBuffer;

/**
 * Reads the committed batches of one partition up to an offset, as one consistent history. Aborted
 * records and transaction markers are left out.
 */
final class LogScan {

    private static final int FETCH_BYTES_MAX = 4 << 20;
    private static final int RESTARTS_MAX = 20;

    private static final int UNKNOWN_EPOCH = -1;

    private final Source log;
    private final Run run;
    private final PartitionRef partition;
    private final Sink sink;
    private final BatchHeader header = new BatchHeader();

    /** The sink lacks the records before this offset. */
    private long startOffset;

    private long position;
    private long endOffset;
    private int lastEpoch;
    private int lastCrc;

    /** The epoch of the leader whose log is known to continue the sink's batches. */
    private int sourceEpoch = UNKNOWN_EPOCH;

    /** Whether some of the sink's batches may be from another replica or process. */
    private boolean hasOtherSource;

    private long beganMs;
    private boolean isCompacted;

    /** Fetches from the partition's leader; see {@link Logs#fetch}. */
    @FunctionalInterface
    interface Source {
        Logs.Fetched fetch(PartitionRef partition, long offset, int lastEpoch, int bytesMax);
    }

    /** Receives the batches in order. */
    interface Sink {
        /** The header wraps the batch in the buffer. Both are valid only during the call. */
        void add(ByteBuffer buffer, BatchHeader header);

        /** The next batches are compacted, and lack keys without those before this offset. */
        default void dependOn(long endOffset) {}

        /** Discards all batches, including those of an earlier backup. */
        void clear(long startOffset);
    }

    /**
     * @param compactedForMs how long the scan took if it read compacted batches, otherwise -1
     */
    record Result(
            long startOffset, long endOffset, int lastEpoch, int lastCrc, long compactedForMs) {}

    /**
     * @param earlier what the sink already has
     */
    LogScan(Source log, Run run, PartitionRef partition, Manifest.Partition earlier, Sink sink) {
        this.log = log;
        this.run = run;
        this.partition = partition;
        this.sink = sink;
        this.startOffset = earlier.startOffset();
        this.position = earlier.endOffset();
        this.lastEpoch = earlier.lastEpoch();
        this.lastCrc = earlier.lastCrc();
    }

    /** Waits for the transactions that are open before that offset. */
    Result readTo(long highWatermark) {
        endOffset = highWatermark;
        beganMs = run.stopwatchMs();
        long advancedMs = beganMs;
        int restarts = 0;
        while (true) {
            int bytesMax =
                    position < endOffset
                            ? Math.min(FETCH_BYTES_MAX, run.limits().objectBytes())
                            : 0;
            Logs.Fetched fetched = log.fetch(partition, position, lastEpoch, bytesMax);
            long before = position;
            if (fetched.isMismatched() || !continuesCopy(fetched) || !take(fetched)) {
                restart(fetched, ++restarts);
            } else if (position >= endOffset) {
                return new Result(
                        Math.max(startOffset, fetched.startOffset()),
                        position,
                        lastEpoch,
                        lastCrc,
                        isCompacted ? run.stopwatchMs() - beganMs : -1);
            }
            if (position != before) {
                advancedMs = run.stopwatchMs();
            } else {
                awaitTransaction(run.stopwatchMs() - advancedMs);
            }
        }
    }

    /**
     * A cluster that returned to a copy of its data reuses leader epochs for other records, and has
     * deleted records again. A request fails when that happens, so only then is the log compared.
     */
    private boolean continuesCopy(Logs.Fetched fetched) {
        boolean isSameSource = !fetched.isRetried() && fetched.leaderEpoch() == sourceEpoch;
        sourceEpoch = fetched.leaderEpoch();
        if (isSameSource || position == 0) {
            return true;
        }
        if (isCompacted) {
            // This log may lack the records that replaced the removed ones.
            return false;
        }
        hasOtherSource = true;
        Logs.Fetched previous = log.fetch(partition, position - 1, -1, 1);
        if (previous.isRetried()) {
            sourceEpoch = UNKNOWN_EPOCH;
        }
        ByteBuffer last = CommittedBatches.of(previous.batches(), previous.aborted());
        return fetched.startOffset() >= startOffset
                && header.wrapIfComplete(last, last.position())
                && header.nextOffset() == position
                && header.crc() == lastCrc;
    }

    /** Returns false if the batches cannot be combined with those in the sink. */
    private boolean take(Logs.Fetched fetched) {
        if (!fetched.batches().hasRemaining()) {
            // After an unclean election, the log can end earlier than it did.
            endOffset = Math.min(endOffset, fetched.highWatermark());
            return true;
        }
        if (checkAndFindCompaction(fetched.batches())) {
            // Another copy of the log may have a value whose tombstone this one has removed.
            if (hasOtherSource) {
                return false;
            }
            // The record that replaced a removed one can lie beyond the end offset.
            endOffset = Math.max(endOffset, fetched.stableOffset());
            sink.dependOn(fetched.stableOffset());
            isCompacted = true;
        }
        ByteBuffer batches = CommittedBatches.of(fetched.batches(), fetched.aborted());
        long from = position;
        int at = batches.position();
        for (;
                position < endOffset && header.wrapIfComplete(batches, at);
                at += header.sizeInBytes()) {
            if (header.recordCount() > 0 && !header.isControl()) {
                sink.add(batches, header);
            }
            position = header.nextOffset();
            lastEpoch = header.partitionLeaderEpoch();
            lastCrc = header.crc();
        }
        run.onCopied(position - from, at - batches.position());
        return true;
    }

    /** Verifies the batches before the end offset, and returns whether any were compacted. */
    private boolean checkAndFindCompaction(ByteBuffer batches) {
        boolean isFound = false;
        long expected = position;
        for (int at = batches.position();
                (isFound || expected < endOffset) && header.wrapIfComplete(batches, at);
                at += header.sizeInBytes()) {
            if (!header.isCrcValid()) {
                throw new BackupException(
                        "The batch at offset %d of %s is corrupt. Restart its leader, which then verifies and repairs the log.",
                        expected, partition);
            }
            isFound |= header.baseOffset() > expected || header.isCompacted();
            expected = header.nextOffset();
        }
        return isFound;
    }

    private void restart(Logs.Fetched fetched, int restarts) {
        if (restarts > RESTARTS_MAX) {
            throw new BackupException(
                    "The copy of %s was restarted %d times, because its leader kept changing or retention overtook it. Retry when it is stable.",
                    partition, RESTARTS_MAX);
        }
        startOffset = fetched.startOffset();
        position = startOffset;
        sink.clear(startOffset);
        lastEpoch = -1;
        sourceEpoch = fetched.leaderEpoch();
        hasOtherSource = false;
        beganMs = run.stopwatchMs();
        isCompacted = false;
    }

    private void awaitTransaction(long waitedMs) {
        if (waitedMs > run.limits().transactionTimeoutMs()) {
            throw new BackupException(
                    "A transaction at offset %d of %s has been open for more than %d s. Find it with `taffrail transaction list`, abort it, and retry.",
                    position, partition, waitedMs / 1000);
        }
        if (waitedMs > 0) {
            run.progress()
                    .waitFor(
                            "Waiting for an open transaction at offset %d of %s"
                                    .formatted(position, partition));
        }
    }
}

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

    /** The reader has no batches, or those of an earlier backup. Neither is a leader epoch. */
    private static final int NOTHING_COPIED = -1;

    private static final int COPIED_EARLIER = -2;

    private final Logs logs;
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

    /** The epoch of the leader that sent the first of the sink's batches. */
    private int sourceEpoch;

    private long beganMs;
    private boolean isCompacted;

    /** Receives the batches in order. */
    interface Sink {
        /** The header wraps the batch in the buffer. Both are valid only during the call. */
        void add(ByteBuffer buffer, BatchHeader header);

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
    LogScan(Logs logs, Run run, PartitionRef partition, Manifest.Partition earlier, Sink sink) {
        this.logs = logs;
        this.run = run;
        this.partition = partition;
        this.sink = sink;
        this.startOffset = earlier.startOffset();
        this.position = earlier.endOffset();
        this.lastEpoch = earlier.lastEpoch();
        this.lastCrc = earlier.lastCrc();
        this.sourceEpoch = earlier.ranges().isEmpty() ? NOTHING_COPIED : COPIED_EARLIER;
    }

    /** Waits for the transactions that are open before that offset. */
    Result readTo(long highWatermark) {
        endOffset = highWatermark;
        beganMs = run.stopwatchMs();
        long advancedMs = beganMs;
        if (position > 0) {
            restartIfRewritten();
        }
        int restarts = 0;
        while (true) {
            int bytesMax =
                    position < endOffset
                            ? Math.min(FETCH_BYTES_MAX, run.limits().objectBytes())
                            : 0;
            Logs.Fetched fetched = logs.fetch(partition, position, lastEpoch, bytesMax);
            long before = position;
            if (fetched.isMismatched() || !take(fetched)) {
                restart(fetched.startOffset(), ++restarts);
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
     * deleted records again.
     */
    private void restartIfRewritten() {
        Logs.Fetched fetched = logs.fetch(partition, position - 1, -1, 1);
        ByteBuffer last = CommittedBatches.of(fetched.batches(), fetched.aborted());
        if (fetched.startOffset() < startOffset
                || !header.wrapIfComplete(last, last.position())
                || header.nextOffset() != position
                || header.crc() != lastCrc) {
            restart(fetched.startOffset(), 0);
        }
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
            if (sourceEpoch != NOTHING_COPIED && sourceEpoch != fetched.leaderEpoch()) {
                return false;
            }
            // The record that replaced a removed one can lie beyond the end offset.
            endOffset = Math.max(endOffset, fetched.stableOffset());
            isCompacted = true;
        }
        sourceEpoch = sourceEpoch == NOTHING_COPIED ? fetched.leaderEpoch() : sourceEpoch;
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

    private void restart(long fromOffset, int restarts) {
        if (restarts > RESTARTS_MAX) {
            throw new BackupException(
                    "The copy of %s was restarted %d times, because its leader kept changing or retention overtook it. Retry when it is stable.",
                    partition, RESTARTS_MAX);
        }
        sink.clear(fromOffset);
        startOffset = fromOffset;
        position = fromOffset;
        lastEpoch = -1;
        sourceEpoch = NOTHING_COPIED;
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

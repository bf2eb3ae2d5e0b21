package io.taffrail.copy.backup;

import io.taffrail.copy.FetchedBatches;
import io.taffrail.copy.kafka.LogSource;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the committed batches of one partition up to an offset, as one consistent history. Aborted
 * records and transaction markers are left out.
 */
final class LogScan {

    private static final int FETCH_BYTES_MAX = 4 << 20;
    private static final int RESTARTS_MAX = 20;

    private final LogSource log;
    private final Run run;
    private final PartitionRef partition;
    private final Sink sink;
    private final BatchHeader header = new BatchHeader();

    /** The sink lacks the records before this offset. */
    private long startOffset;

    private long position;
    private long endOffset;
    private int lastEpoch;

    /**
     * The sink's batches depend on the log up to here: transaction markers and the records that
     * replaced compacted ones can lie beyond the position.
     */
    private Checkpoint checked;

    /** The epoch of the leader that is known to have that log. */
    private int sourceEpoch = -1;

    /** Whether some of the sink's batches may be from another replica or process. */
    private boolean hasOtherSource;

    private int restarts;
    private long beganMs;
    private boolean isCompacted;

    /** The batch that ends at an offset, which identifies the log up to there. */
    record Checkpoint(long offset, int crc) {
        static final Checkpoint NONE = new Checkpoint(0, 0);
    }

    /** Receives the batches in order. */
    interface Sink {
        /** The header wraps the batch in the buffer. Both are valid only during the call. */
        void add(ByteBuffer buffer, BatchHeader header);

        /** The next batches are valid in any log that has this batch. */
        default void dependOn(Checkpoint checked) {}

        /** Discards all batches, including those of an earlier backup. */
        void clear(long startOffset);
    }

    /**
     * @param compactedForMs how long the scan took if it read compacted batches, otherwise -1
     */
    record Result(
            long startOffset,
            long endOffset,
            int lastEpoch,
            Checkpoint checked,
            long compactedForMs) {}

    /**
     * @param earlier what the sink already has
     */
    LogScan(LogSource log, Run run, PartitionRef partition, Manifest.Partition earlier, Sink sink) {
        this.log = log;
        this.run = run;
        this.partition = partition;
        this.sink = sink;
        this.beganMs = run.stopwatchMs();
        this.startOffset = earlier.startOffset();
        this.position = earlier.endOffset();
        this.lastEpoch = earlier.lastEpoch();
        this.checked = new Checkpoint(earlier.checkedOffset(), earlier.lastCrc());
    }

    /**
     * Waits for the transactions that are open before the high watermark. A further call continues.
     * The result differs from the two offsets if a deletion or compaction has overtaken the scan.
     */
    Result read(long logStartOffset, long highWatermark) {
        endOffset = highWatermark;
        restarts = 0;
        long advancedMs = run.stopwatchMs();
        if (sourceEpoch < 0) {
            verify();
        }
        while (true) {
            int bytesMax =
                    position < endOffset
                            ? Math.min(FETCH_BYTES_MAX, run.limits().objectBytes())
                            : 0;
            Logs.Fetched fetched = log.fetch(partition, position, lastEpoch, bytesMax);
            long before = position;
            if (position == 0) {
                sourceEpoch = fetched.leaderEpoch();
            }
            if (position > 0 && !isFromSource(fetched) || !checkpoint(fetched)) {
                verify();
            } else if (fetched.isMismatched() || !take(fetched)) {
                restart(fetched);
            } else if (position >= endOffset) {
                startOffset = Math.clamp(logStartOffset, startOffset, position);
                return new Result(
                        startOffset,
                        position,
                        lastEpoch,
                        checked,
                        isCompacted ? run.stopwatchMs() - beganMs : -1);
            } else if (fetched.highWatermark() < endOffset) {
                // Records were lost, or a new leader does not know the end yet.
                endOffset = Math.min(endOffset, log.highWatermark(partition));
                // That request may have been the one that failed.
                sourceEpoch = -1;
            }
            if (position != before) {
                advancedMs = run.stopwatchMs();
            } else {
                awaitTransaction(run, partition, position, run.stopwatchMs() - advancedMs);
            }
        }
    }

    /** A cluster that returned to a copy of its data reuses leader epochs, but a request fails. */
    private boolean isFromSource(Logs.Fetched fetched) {
        return !fetched.isRetried() && fetched.leaderEpoch() == sourceEpoch;
    }

    /** Notes the end of the log that sent these batches. Returns false if that leader is gone. */
    private boolean checkpoint(Logs.Fetched fetched) {
        if (!fetched.batches().hasRemaining() || fetched.highWatermark() <= checked.offset()) {
            return true;
        }
        Logs.Fetched last = log.batchBefore(partition, fetched.highWatermark());
        Checkpoint found = checkpointOf(last);
        if (!isFromSource(last) || found == null) {
            return false;
        }
        checked = found;
        return true;
    }

    private @Nullable Checkpoint checkpointOf(Logs.Fetched one) {
        return header.wrapIfComplete(one.batches(), one.batches().position())
                ? new Checkpoint(header.nextOffset(), header.crc())
                : null;
    }

    /** Restarts the copy unless the present leader has the log that it depends on. */
    private void verify() {
        if (position == 0) {
            checked = Checkpoint.NONE;
            return;
        }
        long offset = Math.max(position, checked.offset());
        Logs.Fetched last = log.batchBefore(partition, offset);

        if (checkpointOf(last) == null && log.highWatermark(partition) >= offset) {
            // A new leader returns no batch until it knows the end of its log.
            last = log.batchBefore(partition, offset);
        }
        sourceEpoch = last.leaderEpoch();
        hasOtherSource = true;
        // After a return to a copy of the data, deleted records can be back.
        if (last.startOffset() < startOffset || !hasCheckpoint(last, offset)) {
            restart(last);
        }
    }

    /** A fetch skips an erased batch as soon as records follow it. */
    private boolean hasCheckpoint(Logs.Fetched last, long offset) {
        Checkpoint found = checkpointOf(last);
        return checked.equals(found)
                || (found != null
                        && checked.offset() == offset
                        && header.baseOffset() >= offset
                        && !log.mayHaveBeenCompacted(partition));
    }

    /** Returns false if the batches cannot be combined with those in the sink. */
    private boolean take(Logs.Fetched fetched) {
        if (FetchedBatches.checkAndFindCompaction(
                partition, fetched.batches(), position, endOffset)) {
            // Another copy of the log may have a value whose tombstone this one has removed.
            if (hasOtherSource && log.mayHaveBeenCompacted(partition)) {
                return false;
            }
            // The record that replaced a removed one can lie beyond the end offset.
            endOffset = Math.max(endOffset, fetched.stableOffset());
            isCompacted = true;
        }
        sink.dependOn(checked);
        long from = position;
        int bytes =
                FetchedBatches.forEach(
                        fetched,
                        position,
                        endOffset,
                        (buffer, batch, hasRecords) -> {
                            if (hasRecords) {
                                sink.add(buffer, batch);
                            }
                            position = batch.nextOffset();
                            lastEpoch = batch.partitionLeaderEpoch();
                        });
        run.onCopied(position - from, bytes);
        return true;
    }

    private void restart(Logs.Fetched fetched) {
        if (++restarts > RESTARTS_MAX) {
            throw new CopyException(
                    "The copy of %s was restarted %d times, because its leader kept changing or retention overtook it. Retry when it is stable.",
                    partition, RESTARTS_MAX);
        }
        startOffset = fetched.startOffset();
        position = startOffset;
        sink.clear(startOffset);
        lastEpoch = -1;
        checked = Checkpoint.NONE;
        sourceEpoch = fetched.leaderEpoch();
        hasOtherSource = false;
        beganMs = run.stopwatchMs();
        isCompacted = false;
    }

    /** Reports the wait, and fails once it is too long. */
    static void awaitTransaction(Run run, PartitionRef partition, long position, long waitedMs) {
        if (waitedMs > run.limits().transactionTimeoutMs()) {
            throw new CopyException(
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

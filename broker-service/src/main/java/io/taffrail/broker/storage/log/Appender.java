package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.compact.BatchEraser;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.broker.storage.validation.AppendResult.Awaited;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.BatchAdmission;
import io.taffrail.broker.storage.validation.BatchOrder;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.FreeSpace;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.GapBatch;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches to a log: validates each, assigns its offsets and epoch in place, and writes all
 * that fit into the segment with one gathering write. Offsets, indexes and epochs are updated only
 * after the write returns, and a write that fails on a full disk is rolled back entirely.
 *
 * <p>Confined to the loop that owns the log.
 */
final class Appender {

    private static final int RECOMPRESSED_BYTES_MAX = 1 << 20;

    private static final Rejected RESTORING =
            new Rejected(
                    new Rejection(
                            ErrorCode.LEADER_NOT_AVAILABLE,
                            "the topic is being restored: retry when `taffrail restore` has finished"));

    private final LogState state;
    private final BatchValidator validator;
    private final BatchAdmission admission;
    private final ProducerCheck producers;
    private final long jitterSeed;
    private final boolean isInternal;
    private final BatchHeader header = new BatchHeader();

    // The batches of the pending write.
    private ByteBuffer[] buffers = new ByteBuffer[16];
    private final ArrayList<PendingBatch> pending = new ArrayList<>();
    private long pendingBytes;
    private int pendingAborts;
    private long nextOffset;

    private sealed interface Verdict {}

    /** The batch has passed the checks so far. */
    private record Writable(ByteBuffer batch) implements Verdict {}

    /** The request has its result without a write: it is rejected, or a duplicate. */
    private record Decided(AppendResult result) implements Verdict {}

    /** A batch that has its offsets and waits for the write. */
    private record PendingBatch(
            int request,
            BatchOrder order,
            long baseOffset,
            long lastOffset,
            int sizeBytes,
            int leaderEpoch,
            long maxTimestamp,
            long maxTimestampOffset,
            long logAppendTimeMs) {}

    Appender(LogState state, BatchValidator validator) {
        this.state = state;
        this.validator = validator;
        this.admission = new BatchAdmission(validator);
        this.producers = new ProducerCheck(state);
        this.jitterSeed = state.directory.toString().hashCode();
        this.isInternal = PartitionName.isOfStateTopic(state.directory);
    }

    /**
     * Appends as the leader.
     *
     * @return one result per request, in order
     * @throws IOException if the disk has failed and its contents are unknown
     */
    AppendResult[] append(List<AppendRequest> requests, int leaderEpoch, long nowMs)
            throws IOException {
        var results = new AppendResult[requests.size()];
        nextOffset = state.endOffset();
        admission.beginTurn();
        producers.beginTurn();
        for (int i = 0; i < results.length; i++) {
            AppendRequest request = requests.get(i);
            switch (prepare(request, leaderEpoch, nowMs, results)) {
                case Writable(ByteBuffer batch) -> {
                    enqueue(i, request.order(), batch, leaderEpoch, nowMs);
                    // Only recompressed batches are on the heap, and they may be much larger than
                    // sent.
                    if (state.config().compression() != null
                            && pendingBytes >= RECOMPRESSED_BYTES_MAX) {
                        flush(results);
                    }
                }
                case Decided(AppendResult result) -> {
                    results[i] = result;
                    if (result instanceof Rejected rejected
                            && rejected.awaited() == Awaited.NOTHING) {
                        request.order().onRejected(rejected.rejected());
                    }
                }
            }
        }
        flush(results);
        return results;
    }

    private Verdict prepare(
            AppendRequest request, int leaderEpoch, long nowMs, AppendResult[] results)
            throws IOException {
        long startNs = request.timer().start();
        Verdict verdict = validate(request, leaderEpoch, nowMs);
        request.timer().stop(startNs);
        return verdict instanceof Writable(ByteBuffer batch)
                ? makeRoom(
                        request,
                        FreeSpace.Writer.PRODUCER,
                        batch,
                        validator.maxTimestamp(),
                        nowMs,
                        results)
                : verdict;
    }

    private Verdict validate(AppendRequest request, int leaderEpoch, long nowMs)
            throws IOException {
        Rejected invalid = admission.rejection(request, state.config(), leaderEpoch, nowMs);
        if (invalid != null) {
            return new Decided(invalid);
        }
        if (checkProducer(request) instanceof Decided decided) {
            return decided;
        }
        ByteBuffer stored = validator.asStored(request.batches(), state.config());
        return stored == null
                ? new Decided(new Rejected(validator.tooLargeAsStored(state.config())))
                : new Writable(stored);
    }

    /** Appends as the leader of a topic that only a restore or a mirror may write to. */
    AppendResult[] restore(List<AppendRequest> requests, int leaderEpoch, long nowMs)
            throws IOException {
        var results = new AppendResult[requests.size()];
        for (int i = 0; i < results.length; i++) {
            AppendRequest request = requests.get(i);
            results[i] =
                    switch (request.origin()) {
                        case RESTORE -> restore(request.batches(), leaderEpoch, nowMs);
                        // No transaction has records here, and its coordinator must not wait.
                        case MARKER, NEXT_EPOCH_MARKER -> atEnd(0, 0, false);
                        case CLIENT, NEXT_EPOCH_CLIENT, CONFIRMED_CLIENT, COORDINATOR -> readOnly();
                    };
        }
        return results;
    }

    private Rejected readOnly() {
        if (state.config().isMirrored()) {
            PartitionName name =
                    PartitionName.ofDirectory(String.valueOf(state.directory.getFileName()));
            return new Rejected(
                    MirrorConfigs.readOnly(
                            name == null ? state.directory.toString() : name.topic()));
        }
        return RESTORING;
    }

    /** Skips the batches that the log already has, so a request can be repeated. */
    private AppendResult restore(ByteBuffer batches, int leaderEpoch, long nowMs)
            throws IOException {
        int first = batches.position();
        long expectedOffset = state.endOffset();
        long newRecords = 0;
        for (int at = first; at < batches.limit(); at += header.sizeInBytes()) {
            if (!header.wrapIfComplete(batches, at)
                    || header.hasProducerId()
                    || header.isControl()) {
                return new Rejected(
                        new Rejection(
                                ErrorCode.INVALID_RECORD,
                                "a restore must send complete batches without a producer"));
            }
            if (header.baseOffset() > expectedOffset) {
                return new Rejected(
                        new Rejection(
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                "the restore sent offset %d, but the next offset is %d"
                                        .formatted(header.baseOffset(), expectedOffset)));
            }
            if (header.lastOffset() < state.endOffset()) {
                first = at + header.sizeInBytes();
            } else {
                newRecords += header.recordCount();
            }
            expectedOffset = Math.max(expectedOffset, header.nextOffset());
            header.partitionLeaderEpoch(leaderEpoch);
        }
        int newBytes = batches.limit() - first;
        AppendResult result =
                appendCopies(batches.slice(first, newBytes), FreeSpace.Writer.PRODUCER, nowMs);
        return result instanceof Rejected
                ? result
                : atEnd(newRecords, newBytes, first > batches.position());
    }

    /** Reports the log end offset, and is acknowledged once the whole log is replicated. */
    private Appended atEnd(long newRecords, int newBytes, boolean hasSkipped) {
        return new Appended(
                state.endOffset(),
                state.endOffset() - 1,
                BatchHeader.NO_TIMESTAMP,
                state.logStartOffset(),
                hasSkipped,
                newRecords,
                newBytes);
    }

    private Verdict checkProducer(AppendRequest request) throws IOException {
        try {
            AppendResult result = producers.check(request, nextOffset);
            return result == null ? new Writable(request.batches()) : new Decided(result);
        } catch (DiskFullException e) {
            return new Decided(full(e));
        }
    }

    /** Obtains space for the batch, and rolls the segment if necessary. */
    private Verdict makeRoom(
            @Nullable AppendRequest request,
            FreeSpace.Writer writer,
            ByteBuffer batch,
            long batchTimestamp,
            long nowMs,
            AppendResult[] results)
            throws IOException {
        try {
            if (!isInternal && !header.wrap(batch, batch.position()).isControl()) {
                state.disk
                        .volume()
                        .space()
                        .admit(
                                state.config().hasDeadLetters() ? writer.forDeadLetters() : writer,
                                batch.remaining());
            }
            if (!mustRoll(batch.remaining(), batchTimestamp, nowMs)) {
                return new Writable(batch);
            }
            // A write that was undone may have had the batch that this one follows.
            if (!flush(results)
                    && request != null
                    && checkProducer(request) instanceof Decided decided) {
                return decided;
            }
            if (state.active().sizeBytes() > 0) {
                state.roll();
            }
            return new Writable(batch);
        } catch (DiskFullException e) {
            return new Decided(full(e));
        }
    }

    private boolean mustRoll(int batchBytes, long batchTimestamp, long nowMs) throws IOException {
        Segment active = state.active();
        long size = active.sizeBytes() + pendingBytes;
        long usedSinceMs = active.usedSinceMs(nowMs);
        if (size == 0) {
            return false;
        }
        long relativeOffsetMax = Integer.MAX_VALUE - 1_000_000L;
        return size + batchBytes > state.config().rollBytes()
                || nextOffset - active.baseOffset() > relativeOffsetMax
                || active.isIndexFull(state.config().indexBytes())
                || isOld(active.firstTimestamp(), batchTimestamp, nowMs - usedSinceMs);
    }

    /**
     * Uses the record timestamps, or the clock if the first record has none or the log is tiered.
     */
    private boolean isOld(long firstTimestamp, long timestamp, long usedForMs) {
        long ageMs =
                firstTimestamp >= 0 && state.config().tier() == null
                        ? timestamp - firstTimestamp
                        : usedForMs;
        return ageMs > state.config().rollMs(jitterSeed);
    }

    private void enqueue(
            int request, BatchOrder order, ByteBuffer batch, int leaderEpoch, long nowMs)
            throws IOException {
        header.wrap(batch, batch.position());
        header.baseOffset(nextOffset);
        header.partitionLeaderEpoch(leaderEpoch);
        add(
                request,
                order,
                batch,
                validator.maxTimestamp(),
                nextOffset + validator.maxTimestampDelta(),
                state.config().isLogAppendTime() ? nowMs : BatchHeader.NO_TIMESTAMP,
                nowMs);
    }

    /** The header must wrap the batch, whose offset and epoch are final. */
    private void add(
            int request,
            BatchOrder order,
            ByteBuffer batch,
            long maxTimestamp,
            long maxTimestampOffset,
            long logAppendTimeMs,
            long nowMs)
            throws IOException {
        if (pending.size() == buffers.length) {
            buffers = Arrays.copyOf(buffers, 2 * buffers.length);
        }
        buffers[pending.size()] = batch;
        pending.add(
                new PendingBatch(
                        request,
                        order,
                        header.baseOffset(),
                        header.lastOffset(),
                        batch.remaining(),
                        header.partitionLeaderEpoch(),
                        maxTimestamp,
                        maxTimestampOffset,
                        logAppendTimeMs));
        pendingBytes += batch.remaining();
        nextOffset = header.nextOffset();
        if (header.hasProducerId()) {
            TransactionMarker marker =
                    header.isControl() ? TransactionMarker.in(batch, header.position()) : null;
            AbortedTransaction aborted = state.producers.update(header, marker, nowMs);
            if (aborted != null) {
                // Undone if the write is rolled back.
                state.active().abortedOrNew(false).append(aborted);
                state.markAborted();
                pendingAborts++;
            }
        }
    }

    /**
     * Writes the pending batches and sets their results.
     *
     * @return false if the disk was full and the write was rolled back
     */
    private boolean flush(AppendResult[] results) throws IOException {
        if (pending.isEmpty()) {
            return true;
        }
        Segment active = state.active();
        try {
            // A record that is acknowledged without a sync must at least survive the process.
            if (!state.config().isSyncedBeforeAck()
                    || !active.tryBuffer(buffers, pending.size(), pendingBytes)) {
                state.tailCopy.add(active, buffers, pending.size(), pendingBytes);
                active.write(buffers, pending.size());
            }
            for (PendingBatch batch : pending) {
                count(active, batch, results);
            }
            state.producers.commit();

            return true;
        } catch (DiskFullException e) {
            state.tailCopy.clear();
            if (!e.isOutOfDescriptors()) {
                state.disk.volume().onRecordsRejected();
            }
            active.undoWrite();
            if (pendingAborts > 0) {
                active.abortedOrNew(false).undo(pendingAborts);
            }
            state.producers.rollBack();
            nextOffset = state.endOffset();
            Rejected full = full(e);
            for (PendingBatch batch : pending) {
                results[batch.request] = full;
                batch.order.onRejected(full.rejected());
            }
            rollBackDuplicates(results, e);
            return false;
        } finally {
            Arrays.fill(buffers, 0, pending.size(), null);
            pending.clear();
            pendingAborts = 0;
            pendingBytes = 0;
        }
    }

    /** Also fails the duplicates of batches that were rolled back. */
    private void rollBackDuplicates(AppendResult[] results, DiskFullException e) {
        for (int i = 0; i < results.length; i++) {
            boolean isGone =
                    results[i] instanceof Appended appended
                            && appended.isDuplicate()
                            && appended.lastOffset() >= state.endOffset();
            if (isGone) {
                results[i] = full(e);
            }
        }
    }

    private void count(Segment active, PendingBatch batch, AppendResult[] results)
            throws IOException {
        active.added(
                batch.baseOffset,
                batch.sizeBytes,
                batch.maxTimestamp,
                batch.maxTimestampOffset,
                state.config().indexIntervalBytes());
        state.addEpoch(batch.leaderEpoch, batch.baseOffset);
        state.onAppended(batch.lastOffset);
        results[batch.request] =
                new Appended(
                        batch.baseOffset,
                        batch.lastOffset,
                        batch.logAppendTimeMs,
                        state.logStartOffset(),
                        false);
    }

    Rejected full(DiskFullException e) {
        if (e.isOutOfDescriptors()) {
            return new Rejected(
                    new Rejection(ErrorCode.KAFKA_STORAGE_ERROR, String.valueOf(e.getMessage())));
        }
        return new Rejected(
                new Rejection(
                        ErrorCode.KAFKA_STORAGE_ERROR,
                        "the disk of "
                                + state.directory
                                + " is full: free some space (docs/guides/recovery.md); writes resume automatically when space is"
                                + " available ("
                                + e.getMessage()
                                + ")"));
    }

    /**
     * Appends a leader's batches unchanged. An incomplete batch at the end of the buffer is left
     * for the next fetch.
     */
    AppendResult appendAsFollower(ByteBuffer batches, long nowMs) throws IOException {
        return appendCopies(batches, FreeSpace.Writer.FOLLOWER, nowMs);
    }

    private AppendResult appendCopies(ByteBuffer batches, FreeSpace.Writer writer, long nowMs)
            throws IOException {
        try (BatchEraser eraser = state.erasures.eraser(state.endOffset())) {
            return appendCopies(batches, writer, eraser, nowMs);
        }
    }

    private AppendResult appendCopies(
            ByteBuffer batches, FreeSpace.Writer writer, @Nullable BatchEraser eraser, long nowMs)
            throws IOException {
        var results = new AppendResult[1];
        nextOffset = state.endOffset();
        long firstOffset = -1;
        int position = batches.position();
        while (batches.limit() - position >= BatchHeader.SIZE_BYTES) {
            header.wrap(batches, position);
            long sizeBytes = header.sizeInBytes();
            if (sizeBytes > batches.limit() - position) {
                break;
            }
            Rejection wrong = ReplicatedBatch.validate(header, sizeBytes, nextOffset);
            if (wrong != null) {
                flush(results);
                return new Rejected(wrong);
            }
            boolean isBegunBefore = header.baseOffset() < nextOffset;
            ByteBuffer batch =
                    isBegunBefore
                            ? GapBatch.from(nextOffset, header)
                            : batches.slice(position, (int) sizeBytes);
            try {
                // The sender may not have erased its own copy yet.
                if (eraser != null && eraser.erase(batch, 0) instanceof ByteBuffer left) {
                    batch = left;
                }
            } catch (CorruptBatchException e) {
                flush(results);
                return new Rejected(
                        new Rejection(
                                ErrorCode.CORRUPT_MESSAGE,
                                "cannot erase records from the batch at offset %d: %s"
                                        .formatted(nextOffset, e.getMessage())));
            }
            Verdict room = makeRoom(null, writer, batch, header.maxTimestamp(), nowMs, results);
            if (room instanceof Decided(AppendResult rejected)) {
                // The preceding batches did get space.
                flush(results);
                return rejected;
            }
            if (results[0] instanceof Rejected full) {
                // The preceding batches were rolled back, so this one would leave a gap.
                return full;
            }
            state.noteCompaction(header.wrap(batch, 0));
            firstOffset = firstOffset < 0 ? header.baseOffset() : firstOffset;
            add(
                    0,
                    BatchOrder.NONE,
                    batch,
                    header.maxTimestamp(),
                    header.lastOffset(),
                    BatchHeader.NO_TIMESTAMP,
                    nowMs);
            position += (int) sizeBytes;
        }
        flush(results);
        if (results[0] instanceof Rejected rejected) {
            return rejected;
        }
        return new Appended(
                firstOffset < 0 ? state.endOffset() : firstOffset,
                state.endOffset() - 1,
                BatchHeader.NO_TIMESTAMP,
                state.logStartOffset(),
                false);
    }

    /**
     * The base offset of the first batch if this log is empty and starts inside it, as after
     * DeleteRecords on the leader; otherwise -1.
     */
    long firstOffsetAcrossStart(ByteBuffer batches) {
        if (state.logStartOffset() < state.endOffset()
                || batches.remaining() < BatchHeader.SIZE_BYTES) {
            return -1;
        }
        header.wrap(batches, batches.position());
        boolean isAcross =
                header.baseOffset() < state.endOffset() && state.endOffset() <= header.lastOffset();
        return isAcross && header.sizeInBytes() <= batches.remaining() ? header.baseOffset() : -1;
    }
}

package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.scheduler.ColdReadException;
import io.taffrail.broker.storage.scheduler.ColdReads;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.broker.storage.segment.BatchScanner;
import io.taffrail.broker.storage.segment.Segment;
import io.taffrail.broker.storage.segment.VerifiedRange;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Verifies the index of aborted transactions against the log before entries from an earlier run are
 * first used. The index has no checksum, and a missing or truncated file looks like that of a
 * segment with fewer aborts. If the two differ, readers get the result from the log. Thread-safe.
 */
public final class AbortedCheck {

    private static final Logger LOG = LoggerFactory.getLogger(AbortedCheck.class);
    private static final int READ_BYTES = 256 * 1024;

    /** How many transactions are verified at once beyond those that a reader requested. */
    private static final int AHEAD_MAX = 10_000;

    private final VerifiedRange verified;
    private long wrongFromOffset = Long.MAX_VALUE;

    /** A transaction, starting at the first of its batches that a scan encountered. */
    private record Ended(long producerId, long firstOffset, long markerOffset, boolean isAborted) {}

    /**
     * @param trustedFromOffset this run has written the entries for all later records
     */
    public AbortedCheck(long trustedFromOffset) {
        this.verified = new VerifiedRange(trustedFromOffset);
    }

    public void truncateTo(long endOffset) {
        verified.truncate(endOffset);
    }

    /** Whether nothing from the offset on needs a check. */
    boolean trusts(long offset) {
        return verified.unverifiedFrom(offset, Long.MAX_VALUE) == Long.MAX_VALUE;
    }

    /** From where the index must be rebuilt; {@link Long#MAX_VALUE} if no fault was found. */
    public synchronized long wrongFromOffset() {
        return wrongFromOffset;
    }

    /** The aborted transactions with records between the offsets if the index is wrong, or null. */
    @Nullable List<AbortedTransaction> correction(LogView view, long fromOffset, long toOffset)
            throws IOException {
        long from = Math.max(fromOffset, Math.max(view.logStartOffset(), cleanOffset(view)));
        if (from >= toOffset || verified.unverifiedFrom(from, toOffset) >= toOffset) {
            return null;
        }
        if (ColdReads.mustNotWait()) {
            // The scan has no limit.
            throw new ColdReadException();
        }
        var ended = new ArrayList<Ended>();
        long decidedUpTo = scan(view, from, toOffset, ended);
        long comparedUpTo = Math.max(toOffset, decidedUpTo);
        if (agree(ended, view.indexedBetween(from, comparedUpTo), comparedUpTo)) {
            verified.add(fromOffset, decidedUpTo);
            return null;
        }
        report(view, from);
        return ended.stream()
                .filter(each -> each.isAborted && each.firstOffset < toOffset)
                .map(each ->
                        new AbortedTransaction(
                                each.producerId,
                                each.firstOffset,
                                each.markerOffset,
                                each.firstOffset))
                .toList();
    }

    /**
     * Reads until the transactions with records before {@code toOffset} have ended.
     *
     * @return the offset before which every encountered transaction is in the list
     */
    private static long scan(LogView view, long fromOffset, long toOffset, List<Ended> ended)
            throws IOException {
        // The first offset by producer, oldest first.
        var open = new LinkedHashMap<Long, Long>();
        long next = fromOffset;
        long trackedUpTo = fromOffset;
        try {
            while ((next < toOffset || !open.isEmpty() && open.firstEntry().getValue() < toOffset)
                    && view.read(next, READ_BYTES, Long.MAX_VALUE, true) instanceof LogSlice slice
                    && slice.file() instanceof ReadableFile file) {
                var scanner =
                        new BatchScanner(
                                file, slice.position(), slice.position() + slice.sizeInBytes(), 0);
                BatchHeader header = scanner.header();
                while (scanner.next()) {
                    boolean isTracked = next < toOffset || ended.size() < AHEAD_MAX;
                    next = header.nextOffset();
                    trackedUpTo = isTracked ? next : trackedUpTo;
                    if (header.isControl()) {
                        TransactionMarker marker = scanner.marker();
                        Long first = marker == null ? null : open.remove(header.producerId());
                        if (marker != null && first != null) {
                            ended.add(
                                    new Ended(
                                            header.producerId(),
                                            first,
                                            header.baseOffset(),
                                            !marker.isCommit()));
                        }
                    } else if (isTracked
                            && header.isTransactional()
                            && header.baseOffset() >= cleanOffset(view)) {
                        open.putIfAbsent(header.producerId(), header.baseOffset());
                    }
                }
                scanner.throwIfFaulty();
            }
        } catch (DamagedLogException e) {
            // The outcome of an open transaction lies beyond the damage, and the index may be
            // wrong.
            if (!open.isEmpty()) {
                throw e;
            }
        }
        return open.isEmpty() ? trackedUpTo : open.firstEntry().getValue();
    }

    private static long cleanOffset(LogView view) {
        return view.compacted().endedBeforeOffset();
    }

    private static boolean agree(
            List<Ended> ended, List<AbortedTransaction> indexed, long toOffset) {
        Map<Long, TreeMap<Long, Long>> markerOffsets = new HashMap<>();
        for (AbortedTransaction each : indexed) {
            markerOffsets
                    .computeIfAbsent(each.producerId(), _ -> new TreeMap<>())
                    .merge(each.firstOffset(), each.lastOffset(), Math::max);
        }
        for (Ended each : ended) {
            TreeMap<Long, Long> ofProducer = markerOffsets.get(each.producerId);
            var entry = ofProducer == null ? null : ofProducer.floorEntry(each.firstOffset);
            boolean isIndexed = entry != null && entry.getValue() > each.firstOffset;
            if (each.firstOffset < toOffset && isIndexed != each.isAborted) {
                return false;
            }
        }
        return true;
    }

    private synchronized void report(LogView view, long offset) {
        Segment segment = view.segment(view.slotOf(offset));
        if (wrongFromOffset == Long.MAX_VALUE) {
            LOG.warn(
                    "{} or a later index of aborted transactions is missing or wrong: reads use the log instead, and the next clean shutdown rebuilds the index",
                    segment.pathOf(LogFiles.ABORTED_INDEX));
        }
        wrongFromOffset = Math.min(wrongFromOffset, segment.baseOffset());
    }
}

package io.taffrail.broker.storage.log;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;

/** Reads a log as a {@code read_committed} consumer does. */
final class CommittedRecords {

    private CommittedRecords() {}

    /** The base offsets of the visible data batches, starting at an offset. */
    static List<Long> from(LogView view, long startOffset, int fetchBytes) throws IOException {
        long firstOpen = view.firstOpenTransactionOffset();
        long stable = firstOpen < 0 ? view.endOffset() : Math.min(firstOpen, view.endOffset());
        List<Long> shown = new ArrayList<>();
        long offset = startOffset;
        while (offset < stable) {
            var slice = (LogSlice) view.read(offset, fetchBytes, stable, true);
            if (slice.isEmpty()) {
                break;
            }
            offset = fetch(slice, view.abortedIn(slice, stable), offset, shown);
        }
        return shown;
    }

    private static long fetch(
            LogSlice slice, List<AbortedTransaction> aborted, long startOffset, List<Long> shown)
            throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        slice.file().read(bytes, slice.position());
        var coming = new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset));
        coming.addAll(aborted);
        Set<Long> abortedProducers = new HashSet<>();
        var header = new BatchHeader();
        long next = startOffset;
        for (int at = 0; at < bytes.limit(); at += header.sizeInBytes()) {
            header.wrap(bytes, at);
            next = header.nextOffset();
            while (!coming.isEmpty() && coming.peek().firstOffset() <= header.lastOffset()) {
                abortedProducers.add(coming.remove().producerId());
            }
            if (header.isControl()) {
                TransactionMarker marker = TransactionMarker.in(bytes, at);
                if (marker != null && !marker.isCommit()) {
                    abortedProducers.remove(header.producerId());
                }
            } else if (header.recordCount() > 0 && header.lastOffset() >= startOffset) {
                boolean isAborted =
                        header.isTransactional() && abortedProducers.contains(header.producerId());
                if (!isAborted) {
                    shown.add(header.baseOffset());
                }
            }
        }
        return next;
    }
}

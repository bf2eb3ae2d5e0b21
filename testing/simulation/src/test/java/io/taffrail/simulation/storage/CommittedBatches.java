package io.taffrail.simulation.storage;

import static io.taffrail.simulation.cluster.Violation.require;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.simulation.cluster.AbortedFilter;
import io.taffrail.simulation.cluster.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Compares what read_committed consumers get with the model's transactions. */
final class CommittedBatches {

    private final LogModel model;
    private final Random random;

    CommittedBatches(LogModel model, Random random) {
        this.model = model;
        this.random = random;
    }

    /**
     * @param view a view in which every marker is replicated
     */
    void check(LogView view) throws IOException {
        long start = view.logStartOffset();
        long open = view.firstOpenTransactionOffset();
        long stop = open < 0 ? view.endOffset() : Math.max(open, start);
        List<Long> expected = new ArrayList<>();
        Map<Long, List<Stored>> transactions = new HashMap<>();
        for (Stored batch : model.batches()) {
            if (batch.marker() != null) {
                List<Stored> ended = transactions.remove(batch.producerId());
                if (ended != null && batch.marker().isCommit()) {
                    ended.forEach(each -> expected.add(each.firstOffset()));
                }
            } else if (batch.isTransactional()) {
                transactions.computeIfAbsent(batch.producerId(), _ -> new ArrayList<>()).add(batch);
            } else {
                expected.add(batch.firstOffset());
            }
        }
        checkStop(view, stop, transactions);
        expected.removeIf(offset -> offset < start || offset >= stop);
        expected.sort(null);
        List<Long> shown = shown(view, start, stop);
        require(
                shown.equals(expected),
                "readers of committed records get " + shown + ", and not " + expected);
    }

    /** If the first records of an open transaction were deleted, its next records count. */
    private static void checkStop(LogView view, long stop, Map<Long, List<Stored>> open) {
        long earliest = view.endOffset();
        long latest = view.endOffset();
        for (List<Stored> batches : open.values()) {
            for (Stored batch : batches) {
                long offset = Math.max(batch.firstOffset(), view.logStartOffset());
                earliest = Math.min(earliest, offset);
                latest =
                        batch.lastOffset() >= view.logStartOffset()
                                ? Math.min(latest, offset)
                                : latest;
            }
        }
        require(
                earliest <= stop && stop <= latest,
                "readers of committed records stop at %d, and not at %d".formatted(stop, earliest));
    }

    private List<Long> shown(LogView view, long start, long stop) throws IOException {
        List<Long> shown = new ArrayList<>();
        var header = new BatchHeader();
        long next = start;
        while (next < stop) {
            if (!(view.read(next, 1 + random.nextInt(3000), stop, true) instanceof LogSlice slice)
                    || slice.isEmpty()) {
                throw new Violation("nothing to read at offset " + next + " before " + stop);
            }
            ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(bytes, slice.position());
            bytes.flip();
            var filter = new AbortedFilter(view.abortedIn(slice, stop));
            for (int at = 0; at < bytes.limit(); at += header.sizeInBytes()) {
                header.wrap(bytes, at);
                if (filter.isVisible(bytes, at)) {
                    shown.add(header.baseOffset());
                }
                next = header.nextOffset();
            }
        }
        return shown;
    }
}

package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tells for one batch after another whether its transaction was aborted. It looks ahead over some
 * thousand offsets at a time, so that a log with millions of aborted transactions takes no more
 * memory than another. One thread at a time.
 */
public final class AbortedBatches {

    private static final long OFFSETS_AT_ONCE = 1 << 16;

    private final LogView view;
    private final Map<Long, List<AbortedTransaction>> byProducer = new HashMap<>();
    private long fromOffset;
    private long toOffset;

    /**
     * @param view in which a transaction that is open counts as not aborted
     */
    public AbortedBatches(LogView view) {
        this.view = view;
    }

    public boolean contain(BatchHeader batch) throws IOException {
        if (!batch.isTransactional() || batch.isControl()) {
            return false;
        }
        long offset = batch.baseOffset();
        if (offset < fromOffset || offset >= toOffset) {
            lookAhead(offset);
        }
        for (AbortedTransaction each : byProducer.getOrDefault(batch.producerId(), List.of())) {
            if (each.firstOffset() <= offset && offset < each.lastOffset()) {
                return true;
            }
        }
        return false;
    }

    private void lookAhead(long offset) throws IOException {
        fromOffset = offset;
        toOffset = offset + OFFSETS_AT_ONCE;
        byProducer.clear();
        for (AbortedTransaction each : view.abortedBetween(fromOffset, toOffset)) {
            byProducer.computeIfAbsent(each.producerId(), _ -> new ArrayList<>()).add(each);
        }
    }
}

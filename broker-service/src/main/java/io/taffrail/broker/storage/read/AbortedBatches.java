package io.taffrail.broker.storage.read;

import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.protocol.records.BatchHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Determines, batch by batch, whether a batch's transaction was aborted. It looks ahead by a fixed
 * number of offsets, so that memory use is limited even with millions of aborted transactions. Used
 * by one thread at a time.
 */
public final class AbortedBatches {

    private static final long OFFSETS_AT_ONCE = 1 << 16;

    private final ReadableLog view;
    private final Map<Long, List<AbortedTransaction>> byProducer = new HashMap<>();
    private long fromOffset;
    private long toOffset;

    /**
     * @param view the log; a transaction that is open in this view counts as not aborted
     */
    public AbortedBatches(ReadableLog view) {
        this.view = view;
    }

    public boolean contains(BatchHeader batch) throws IOException {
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
        ReadableLog.Aborted found = view.abortedFrom(offset, offset + OFFSETS_AT_ONCE);
        fromOffset = offset;
        toOffset = found.toOffset();
        byProducer.clear();
        for (AbortedTransaction each : found.transactions()) {
            byProducer.computeIfAbsent(each.producerId(), _ -> new ArrayList<>()).add(each);
        }
    }
}

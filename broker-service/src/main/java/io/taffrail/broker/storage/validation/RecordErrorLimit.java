package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.Rejection;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the total heap used by the error descriptions of many rejected batches, which can be far
 * larger than the batches. Thread-safe.
 */
public final class RecordErrorLimit {

    private static final long BYTES_MAX = 8 << 20;

    private static final int FAULT_BYTES = 64;
    private static final String OMITTED =
            "too many batches were rejected at once to say why: send this one alone";

    private final AtomicLong usedBytes = new AtomicLong();

    /** The rejection as it is, or with only its error code once the budget is used up. */
    public Rejected limit(Rejected rejected) {
        if (rejected.records().isEmpty()) {
            return rejected;
        }
        long bytes = rejected.rejected().message().length();
        for (RecordFault fault : rejected.records()) {
            bytes += FAULT_BYTES + (fault.message() == null ? 0 : fault.message().length());
        }
        return usedBytes.getAndAdd(bytes) < BYTES_MAX
                ? rejected
                : new Rejected(
                        new Rejection(rejected.rejected().reason(), OMITTED),
                        List.of(),
                        rejected.awaited());
    }

    void reset() {
        usedBytes.set(0);
    }
}

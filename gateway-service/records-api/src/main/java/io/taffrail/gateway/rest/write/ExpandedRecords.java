package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.AtomicWriteValidator;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** The memory that the records of one atomic write take beyond twice their size in the request. */
public final class ExpandedRecords implements AtomicWriteValidator.Expansion, AutoCloseable {

    /** A smaller excess is not worth a reservation. */
    private static final int UNCOUNTED_BYTES = 64 * 1024;

    private final MemoryBudget budget;
    private @Nullable ReservedMemory reserved;
    private long excessBytes;

    ExpandedRecords(RequestMemory memory) {
        this.budget = memory.sending();
    }

    @Override
    public @Nullable Rejection add(NewRecord requested, NewRecord encoded) {
        excessBytes += encoded.weightBytes() - 2L * requested.weightBytes();
        long needed = WritePipeline.HEAP_PER_STORED_BYTE * excessBytes;
        if (excessBytes <= UNCOUNTED_BYTES || (reserved != null && needed <= reserved.bytes())) {
            return null;
        }
        long limit = budget.bytesMax() / 2 / WritePipeline.HEAP_PER_STORED_BYTE;
        if (excessBytes > limit) {
            return new Rejection(
                    ErrorCode.RECORD_LIST_TOO_LARGE,
                    "encoding adds more than %d bytes to the records of this atomic write: send them in several requests, or increase taffrail.gateway.request-bytes-max"
                            .formatted(limit));
        }
        // It does not wait, because its request already holds memory of this budget.
        close();
        reserved = budget.tryTake(needed);
        return reserved != null
                ? null
                : new Rejection(
                        ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                        "no memory is available for the encoded records: retry in a second");
    }

    @Override
    public void close() {
        if (reserved != null) {
            reserved.close();
            reserved = null;
        }
    }
}

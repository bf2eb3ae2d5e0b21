package io.taffrail.gateway.rest.write;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonStream.Growth;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import org.jspecify.annotations.Nullable;

/**
 * Reserves memory for a partially received record of a stream. Only long records need it, so most
 * streams reserve nothing.
 */
final class GrowingRecord implements Growth, AutoCloseable {

    /** The buffer, the record that is copied from it, its value and the batch. */
    private static final int COPIES = 4;

    /** A buffer is not counted while its stream waits, so only a small one may wait. */
    private static final int WAITING_BYTES_MAX = 256 * 1024;

    /** The limit of open streams covers a buffer of this size. */
    private static final int UNCOUNTED_BYTES = 64 * 1024;

    private final MemoryBudget budget;
    private @Nullable ReservedMemory reserved;

    GrowingRecord(RequestMemory memory) {
        this.budget = memory.held();
    }

    /**
     * @throws ProblemException if the memory is not available
     */
    @Override
    public void resize(int bytes) throws InterruptedException {
        // Release the current reservation first: two requests that hold memory and wait for more
        // could deadlock.
        close();
        if (bytes <= UNCOUNTED_BYTES) {
            return;
        }
        long needed = COPIES * (long) bytes;
        reserved =
                bytes <= WAITING_BYTES_MAX
                        ? orProblem(budget.take(needed))
                        : budget.tryTake(needed);
        if (reserved == null) {
            throw new ProblemException(
                    Problem.overloaded(
                            "no memory is available for a record of more than %d bytes: retry, or increase taffrail.gateway.request-bytes-max"
                                    .formatted(bytes / 2)));
        }
    }

    @Override
    public void close() {
        if (reserved != null) {
            reserved.close();
            reserved = null;
        }
    }
}

package io.taffrail.gateway.rest.write;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonStream.Growth;
import io.taffrail.gateway.memory.MemoryBudget;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import org.jspecify.annotations.Nullable;

/**
 * The memory for a record of a stream that has not come whole yet. It is asked for when a record is
 * long; those of most streams never are.
 */
final class GrowingRecord implements Growth, AutoCloseable {

    /** The old array is there until it is copied into the new one. */
    private static final int COPIES = 2;

    private final MemoryBudget budget;
    private @Nullable ReservedMemory taken;

    GrowingRecord(RequestMemory memory) {
        this.budget = memory.held();
    }

    /**
     * @throws ProblemException when there is no memory for it
     */
    @Override
    public void growTo(int bytes) throws InterruptedException {
        // The present memory is given back first: two requests that hold memory and wait for more
        // could wait for each other.
        close();
        taken = orProblem(budget.take(COPIES * (long) bytes));
    }

    @Override
    public void close() {
        if (taken != null) {
            taken.close();
            taken = null;
        }
    }
}

package io.taffrail.kernel.runtime;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Monitors the threads that are essential to a node. */
final class ThreadWatch {

    private final List<Watched> threads = new CopyOnWriteArrayList<>();

    private record Watched(String name, BooleanSupplier isDead, BooleanSupplier isStopRequested) {}

    /**
     * @param isStopRequested becomes true before an orderly exit of the thread
     */
    void add(String name, BooleanSupplier isDead, BooleanSupplier isStopRequested) {
        threads.add(new Watched(name, isDead, isStopRequested));
    }

    /** The name of a thread that exited unexpectedly, or null. */
    @Nullable String findDead() {
        for (Watched each : threads) {
            // The order matters: a thread may be asked to stop, and exit, between the two checks.
            if (each.isDead.getAsBoolean()) {
                if (!each.isStopRequested.getAsBoolean()) {
                    return each.name;
                }
                threads.remove(each);
            }
        }
        return null;
    }
}

package io.taffrail.gateway.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The work that waits while a coordinator partition loads, in arrival order. Owned by the
 * partition's loop.
 */
final class HeldWork {

    private final BooleanSupplier isActive;
    private final List<Runnable> held = new ArrayList<>();

    /**
     * @param isActive whether the partition can run the waiting work
     */
    HeldWork(BooleanSupplier isActive) {
        this.isActive = isActive;
    }

    /**
     * @param otherwise runs instead of the action if the partition is not active on release
     */
    void add(Runnable action, Runnable otherwise) {
        held.add(() -> (isActive.getAsBoolean() ? action : otherwise).run());
    }

    /** Runs all waiting work. */
    void release() {
        List<Runnable> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(Runnable::run);
    }
}

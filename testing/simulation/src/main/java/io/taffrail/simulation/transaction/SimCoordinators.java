package io.taffrail.simulation.transaction;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The gateways, by their ids. */
public final class SimCoordinators {

    public static final int FIRST_ID = 1000;
    private final List<SimCoordinator> all = new ArrayList<>();

    public void add(SimCoordinator gateway) {
        all.add(gateway);
    }

    public List<SimCoordinator> all() {
        return all;
    }

    public @Nullable SimCoordinator find(int id) {
        int index = id - FIRST_ID;
        return index < 0 || index >= all.size() ? null : all.get(index);
    }
}

package io.taffrail.simulation.tier;

import io.taffrail.broker.tier.TierLimits;
import io.taffrail.simulation.cluster.SimBroker;
import io.taffrail.simulation.cluster.SimTiering;
import io.taffrail.simulation.cluster.SimWorld;
import java.util.Map;
import java.util.Random;

/** An object store for the brokers of another simulation. */
public final class ClusterStore {

    private static final TierLimits LIMITS = new TierLimits(500, 1_000, 1 << 20, 8, 3_000);

    private final SimStore store;

    /** Call before the brokers start. The store has faults until it is healed. */
    public ClusterStore(SimWorld world, Random random) {
        store = new SimStore(new Stage(world, random), "sim://bucket/");
        store.degrade();
        for (SimBroker broker : world.brokers()) {
            broker.useStore(
                    new SimTiering(
                            process -> store.connect(broker.id(), process), LIMITS, Map.of()));
        }
    }

    public void heal() {
        store.heal();
    }

    public boolean hasRecords() {
        return store.objects().keySet().stream().anyMatch(key -> key.contains("/records-"));
    }
}

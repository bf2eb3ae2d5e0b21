package io.taffrail.faults;

import io.taffrail.faults.Fault.Trait;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** All faults, in the order in which the table shows them. */
final class FaultCatalog {

    private static final int QUIET_S = 8;
    private static final String FEATURES =
            "(kill|pause-3|restart)-(leader|follower|controller|gateway)|fill-disks"
                    + "|add-partition|purge|vanish-.*|replace-workers|degraded-.*|slow-clients|cold-caches|pause-coordinators|join";

    private static final String LIFE =
            "(kill|restart|hung-disk)-(leader|follower|controller|gateway)|kill-all|restart-each"
                    + "|restart-controllers|elections|power-loss-.*|clock-.*|replace-machine.*|swap-addresses";

    private static final String LOST_NODE = "(kill|pause-15)-(leader|controller)|cut|cut-active";

    private FaultCatalog() {}

    static List<Fault> all() {
        List<Fault> all = new ArrayList<>();
        all.add(
                Fault.of("none", "none", context -> context.sleep(QUIET_S))
                        .with(Trait.SPARES_GATEWAYS));
        all.addAll(ProcessStops.all());
        all.addAll(ProcessPauses.all());
        all.addAll(NetworkPartitions.all());
        all.addAll(DiskFaults.all());
        all.addAll(FullDisks.all());
        all.addAll(TopicFaults.all());
        all.add(SlowClients.fault());
        all.add(ColdCaches.fault());
        all.add(Diagnoses.fault());
        all.addAll(LostDisks.all());
        all.addAll(Clocks.all());
        all.addAll(BitFlips.all());
        all.addAll(ControllerFlips.all());
        return all;
    }

    static boolean isInSet(Fault fault, String set) {
        return switch (set) {
            case "all" -> true;
            case "processes" -> !fault.needsNamespaces();
            case "network" -> fault.needsNamespaces();
            case "features" -> fault.name().matches(FEATURES);
            case "life" -> fault.name().matches(LIFE);
            case "lost-node" -> fault.name().matches(LOST_NODE);
            default -> false;
        };
    }

    /** Whether the fault can be part of a {@link Life}, and applies to nodes with all roles. */
    static boolean isOrdinary(Fault fault) {
        return fault.name().equals("none") || isInSet(fault, "life") || isInSet(fault, "lost-node");
    }

    /**
     * Schedules each fault that many times, or once if it cannot be repeated, in an order given by
     * the seed.
     */
    static List<Fault> mix(List<Fault> faults, int runs, long seed) {
        List<Fault> schedule = new ArrayList<>();
        faults.forEach(each ->
                schedule.addAll(Collections.nCopies(each.has(Trait.ONCE) ? 1 : runs, each)));
        Collections.shuffle(schedule, new SplittableRandom(seed));
        return schedule;
    }
}

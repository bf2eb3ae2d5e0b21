package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.protocol.wire.BrokerTieringResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Presents a broker's problems with object storage. Deterministic, without I/O. */
final class TieringFindings {
    private TieringFindings() {}

    static List<Finding> of(int broker, BrokerTieringResponse status) {
        var found = new ArrayList<Finding>();
        if (status.unreadable() != null) {
            found.add(
                    finding(
                            Impact.OBJECT_UNREADABLE,
                            broker,
                            "has found a missing or corrupt object",
                            status.unreadable(),
                            "Readers stop at its records",
                            "Restore the object, or move the readers past it."));
        }
        // An outage also fails the jobs of all partitions.
        if (status.failure() != null) {
            found.add(
                    finding(
                            Impact.STORE_UNAVAILABLE,
                            broker,
                            "cannot use the object store",
                            status.failure(),
                            "Segments stay on disk, and reads of older records wait",
                            "Check the store, and run `taffrail doctor --set taffrail.storage.url=URL` on the broker."));
        } else if (status.partitionProblem() != null) {
            int count = status.failingPartitions();
            found.add(
                    finding(
                            Impact.TIERING_FAILS,
                            broker,
                            "cannot tier " + (count == 1 ? "1 partition" : count + " partitions"),
                            status.partitionProblem(),
                            "Its disks or the bucket keep growing",
                            "Fix the cause. The broker retries by itself."));
        }
        if (status.rival() != null) {
            found.add(
                    finding(
                            Impact.STORE_SHARED,
                            broker,
                            "shares its objects with a copy of this cluster",
                            status.rival(),
                            "The bucket keeps growing",
                            "See \"Copies of a cluster\" in docs/guides/recover-tiered-storage.md."));
        }
        return found;
    }

    /** The summary has the broker's message too, because the command line shows nothing else. */
    private static Finding finding(
            Impact impact,
            int broker,
            String predicate,
            String message,
            String effect,
            String advice) {
        return Finding.of(
                impact,
                impact.name().toLowerCase(Locale.ROOT) + "/" + broker,
                "broker %d %s (%s)".formatted(broker, predicate, message),
                "Broker %d %s".formatted(broker, predicate),
                null,
                "%s (%s).".formatted(effect, message),
                advice,
                Page.of("broker", broker));
    }
}

package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import java.util.ArrayList;
import java.util.List;

/** Finds logs that grow because a broker does not compact them. Deterministic, without I/O. */
final class CompactionFindings {

    private static final String EFFECT = "Compacted topics keep growing and take longer to read.";

    private CompactionFindings() {}

    static List<Finding> of(int broker, BrokerCompaction compaction) {
        var found = new ArrayList<Finding>();
        if (compaction.deadThreads() > 0) {
            boolean areAll = compaction.deadThreads() >= compaction.threads();
            found.add(
                    finding(
                            "compactor/" + broker,
                            areAll
                                    ? "Broker " + broker + " has stopped compacting logs"
                                    : "Broker %d is compacting logs with %d of %d threads"
                                            .formatted(
                                                    broker,
                                                    compaction.threads() - compaction.deadThreads(),
                                                    compaction.threads()),
                            EFFECT,
                            "Restart the broker. Check its log for the cause.",
                            broker));
        }
        List<Log> failed = compaction.logs().stream().filter(log -> log.failure() != null).toList();
        if (!failed.isEmpty()) {
            Log first = failed.getFirst();
            String name = first.topic() + "-" + first.partition();
            found.add(
                    finding(
                            "compaction/" + broker,
                            "Broker "
                                    + broker
                                    + " cannot compact "
                                    + (failed.size() == 1 ? name : failed.size() + " partitions"),
                            (failed.size() == 1 ? "" : name + ": ") + first.failure() + ".",
                            "See the broker's log.",
                            broker));
        }
        return found;
    }

    private static Finding finding(
            String key, String what, String effect, String advice, int broker) {
        return Finding.of(
                Impact.NOT_COMPACTED,
                key,
                what,
                what,
                null,
                effect,
                advice,
                Page.of("broker", broker));
    }
}

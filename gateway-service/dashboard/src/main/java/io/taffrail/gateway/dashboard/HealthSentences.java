package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Counts;
import io.taffrail.gateway.dashboard.ClusterViews.Disk;
import io.taffrail.gateway.dashboard.ClusterViews.Health;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/**
 * Describes the health of the cluster in short sentences, the most severe first. Deterministic,
 * without I/O.
 */
final class HealthSentences {

    private static final int LAGGING_GROUPS_MAX = 3;

    private final List<String> bad = new ArrayList<>();
    private final List<String> warn = new ArrayList<>();
    private final List<String> ok = new ArrayList<>();

    private HealthSentences() {}

    /**
     * @param downBrokers registered brokers that are down
     * @param unresponsiveBrokers live brokers that do not respond to this gateway
     * @param hasQuorum whether the controllers have a leader that responds
     * @param isLagLow whether the lag of every group is known, and too small to report
     * @param others the problems of writes and groups, the most severe first
     */
    static Health of(
            Counts counts,
            List<Integer> downBrokers,
            List<Integer> unresponsiveBrokers,
            boolean hasQuorum,
            Map<Integer, Map<String, Disk>> disks,
            IntFunction<List<String>> largestTopics,
            boolean isLagLow,
            List<Finding> others) {
        var sentences = new HealthSentences();
        sentences.nodes(counts, downBrokers, unresponsiveBrokers, hasQuorum);
        sentences.partitions(counts, hasQuorum);
        disks.forEach((broker, each) -> sentences.disks(broker, each, largestTopics));
        sentences.others(counts, isLagLow, others);
        return sentences.health();
    }

    private Health health() {
        List<String> all = new ArrayList<>(bad);
        all.addAll(warn);
        all.addAll(ok);
        String level = !bad.isEmpty() ? "bad" : !warn.isEmpty() ? "warn" : "ok";
        return new Health(level, bad.size() + warn.size(), List.copyOf(all), List.of());
    }

    private void nodes(
            Counts counts,
            List<Integer> downBrokers,
            List<Integer> unresponsiveBrokers,
            boolean hasQuorum) {
        if (!hasQuorum) {
            bad.add("no active controller is responding: topics and settings cannot be changed");
        }
        if (counts.brokersUp() == 0) {
            bad.add("no broker is up");
        } else if (hasQuorum) {
            ok.add(count(counts.brokersUp(), "broker", "brokers") + " up");
        }
        if (!downBrokers.isEmpty()) {
            boolean isOne = downBrokers.size() == 1;
            warn.add(
                    (isOne ? "broker " : "brokers ")
                            + ids(downBrokers)
                            + (isOne ? " is" : " are")
                            + " down");
        }
        if (!unresponsiveBrokers.isEmpty()) {
            boolean isOne = unresponsiveBrokers.size() == 1;
            warn.add(
                    (isOne ? "broker " : "brokers ")
                            + ids(unresponsiveBrokers)
                            + (isOne ? " does" : " do")
                            + " not respond to this gateway");
        }
        int controllersDown = counts.controllers() - counts.controllersUp();
        if (hasQuorum && controllersDown > 0) {
            warn.add(
                    controllersDown
                            + " of "
                            + count(counts.controllers(), "controller", "controllers")
                            + (controllersDown == 1 ? " is" : " are")
                            + " down");
        }
    }

    /** Without a controller, the metadata is stale and can show only problems. */
    private void partitions(Counts counts, boolean hasQuorum) {
        if (counts.offline() > 0) {
            bad.add(partitions(counts.offline()) + " offline (no leader)");
        }
        if (counts.underMinIsr() > 0) {
            bad.add(
                    partitions(counts.underMinIsr())
                            + " below min.insync.replicas: writes with acks=all fail");
        }
        String underReplicated =
                count(
                        counts.underReplicated(),
                        "under-replicated partition",
                        "under-replicated partitions");
        if (counts.underReplicated() > 0) {
            warn.add(underReplicated);
        } else if (hasQuorum) {
            ok.add(underReplicated);
        }
    }

    private void disks(
            int broker, Map<String, Disk> ofBroker, IntFunction<List<String>> largestTopics) {
        ofBroker.forEach((path, disk) -> {
            if (disk.offline()) {
                bad.add("broker " + broker + ": log directory " + path + " is offline");
            } else if (DiskSpace.isAlmostFull(disk)) {
                List<String> topics = largestTopics.apply(broker);
                warn.add(
                        "broker "
                                + broker
                                + ": "
                                + DiskSpace.percentLeft(disk)
                                + " % disk space left in "
                                + path
                                + (topics.isEmpty()
                                        ? ""
                                        : " (largest topics: " + String.join(", ", topics) + ")"));
            }
        });
    }

    private void others(Counts counts, boolean isLagLow, List<Finding> others) {
        int groups = 0;
        int idle = 0;
        for (Finding finding : others) {
            boolean isBad = finding.impact().level.equals("bad");
            if (isBad) {
                bad.add(finding.brief());
            } else if (finding.impact().compareTo(Finding.Impact.CONNECTOR_FAILED) <= 0) {
                // Always listed. The impacts after CONNECTOR_FAILED concern queues and groups.
                warn.add(finding.brief());
            } else if (!finding.needsAttention()) {
                idle++;
            } else if (groups++ < LAGGING_GROUPS_MAX) {
                warn.add(finding.brief());
            }
        }
        Integer known = counts.groups();
        if (idle > 0) {
            ok.add(count(idle, "group", "groups") + " without consumers");
        } else if (groups == 0 && isLagLow && known != null && known > 0) {
            ok.add("no consumer lag above " + (long) GroupFindings.LAG_S_MIN + " s");
        }
    }

    private static String partitions(int count) {
        return count(count, "partition is", "partitions are");
    }

    private static String count(int count, String one, String many) {
        return count + " " + (count == 1 ? one : many);
    }

    private static String ids(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}

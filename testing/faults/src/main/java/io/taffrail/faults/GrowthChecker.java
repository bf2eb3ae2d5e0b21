package io.taffrail.faults;

import io.taffrail.faults.CheckResult.Violation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Gatherers;

/**
 * Finds the resources that keep growing under a workload that repeats every week. Pure.
 *
 * <p>It ignores the first week, divides the others into three periods, and compares their minimums.
 * Caches that fill up, periodic clean-ups and requests in progress therefore do not count as
 * growth. Neither does a value that has been constant for the last three weeks.
 */
final class GrowthChecker {

    /** The fewest weeks that show a trend. */
    static final int WEEKS_MIN = 4;

    /** How many of the last weeks must show a trend, if the run is that long. */
    private static final int CONFIRMATIONS = 10;

    /** Growth of this many times the tolerance needs no confirmation. */
    private static final int UNCONFIRMED_FACTOR = 10;

    private static final int PERIODS = 3;
    private static final int CONSTANT_WEEKS = 3;

    /** How many objects of one shared class the entry of a limited cache may hold. */
    private static final int SHARED_PER_ENTRY = 4;

    /** How many objects of one class a socket may hold. */
    private static final int OBJECTS_PER_SOCKET = 8;

    /**
     * How many sockets a node may add in a whole run. A gateway chooses among a fixed number of
     * connections to each broker by the hash of a name, and opens each on first use.
     */
    private static final int POOLED_SOCKETS_MAX = 72;

    /** A kind of resource, with the weekly growth that is too small to report. */
    enum Kind {
        /** Threads, other descriptors than sockets, files, metadata entries and metric series. */
        COUNT(1, 0),

        SOCKETS(0, 0),
        BYTES(256 << 10, 0),
        /** The objects of one class. Common classes fluctuate in proportion to their number. */
        OBJECTS(1, 0.005),
        /** The objects of a network class. They may also grow with the node's sockets. */
        CONNECTION_OBJECTS(1, 0.005),

        /** Strings, arrays and collections. They may also grow with limited caches and sockets. */
        SHARED_OBJECTS(10, 0.005),
        /** The entries of a cache with a known limit. They are reported above that limit. */
        LIMITED_OBJECTS(0, 0),
        /** Files with a known limit. They are reported above that limit. */
        LIMITED_FILES(0, 0);

        private final long tolerated;
        private final double toleratedShare;

        Kind(long tolerated, double toleratedShare) {
            this.tolerated = tolerated;
            this.toleratedShare = toleratedShare;
        }
    }

    /** One resource of one node, such as its threads or the live objects of a class. */
    record Measure(String node, Kind kind, String name, long limit) {
        Measure(String node, Kind kind, String name) {
            this(node, kind, name, Long.MAX_VALUE);
        }
    }

    private GrowthChecker() {}

    /**
     * The measures that were growing at each of the last weeks, or fast at the very last.
     *
     * @param weeks the values at the end of each week; a missing value is 0
     * @param last how many of the last weeks must agree
     */
    static List<Measure> growing(List<Map<Measure, Long>> weeks, int last) {
        int first = weeks.size() - last + 1;
        if (first < WEEKS_MIN) {
            return List.of();
        }
        List<Measure> growing = new ArrayList<>(weeks.getLast().keySet());
        for (int count = first; count <= weeks.size(); count++) {
            growing.retainAll(growingAfter(weeks.subList(0, count), 1));
        }
        // One flat week must not hide fast growth.
        if (weeks.size() > 2 * PERIODS) {
            growingAfter(weeks, UNCONFIRMED_FACTOR).stream()
                    .filter(each -> !growing.contains(each))
                    .forEach(growing::add);
        }
        growing.sort(
                Comparator.comparing(Measure::kind)
                        .thenComparing(Measure::name)
                        .thenComparing(Measure::node));
        return growing;
    }

    private static Set<Measure> growingAfter(List<Map<Measure, Long>> weeks, int toleranceFactor) {
        int steps = weeks.size() - 2;
        Map<String, Double> cacheGrowth = new HashMap<>();
        Map<String, Double> socketGrowth = new HashMap<>();
        for (Measure each : weeks.getLast().keySet()) {
            if (each.kind() == Kind.LIMITED_OBJECTS) {
                cacheGrowth.merge(each.node(), Math.max(0, weeklyGrowth(each, weeks)), Math::max);
            } else if (each.kind() == Kind.SOCKETS) {
                List<Long> sockets = values(each, weeks);
                long added = sockets.getLast() - Collections.min(sockets.subList(1, weeks.size()));
                socketGrowth.put(each.node(), (double) added / steps);
            }
        }
        Set<Measure> growing = new HashSet<>();
        weeks.getLast()
                .forEach((measure, value) -> {
                    Kind kind = measure.kind();
                    double ofCaches =
                            SHARED_PER_ENTRY * cacheGrowth.getOrDefault(measure.node(), 0.0);
                    double ofSockets =
                            OBJECTS_PER_SOCKET * socketGrowth.getOrDefault(measure.node(), 0.0);
                    double explained =
                            switch (kind) {
                                case COUNT, BYTES, OBJECTS -> 0;
                                case SOCKETS -> (double) POOLED_SOCKETS_MAX / steps;
                                case CONNECTION_OBJECTS -> ofSockets;
                                case SHARED_OBJECTS -> ofCaches + ofSockets;
                                case LIMITED_OBJECTS, LIMITED_FILES -> measure.limit();
                            };
                    if (!isConstant(measure, weeks)
                            && weeklyGrowth(measure, weeks)
                                    > toleranceFactor
                                                    * (kind.tolerated + kind.toleratedShare * value)
                                            + explained) {
                        growing.add(measure);
                    }
                });
        return growing;
    }

    private static boolean isConstant(Measure measure, List<Map<Measure, Long>> weeks) {
        return Set.copyOf(
                                values(
                                        measure,
                                        weeks.subList(weeks.size() - CONSTANT_WEEKS, weeks.size())))
                        .size()
                == 1;
    }

    /** The smallest growth from one period to the next. */
    private static double weeklyGrowth(Measure measure, List<Map<Measure, Long>> weeks) {
        int length = (weeks.size() - 1) / PERIODS;
        long[] lowest =
                values(measure, weeks).stream()
                        .skip(weeks.size() - PERIODS * length)
                        .gather(Gatherers.windowFixed(length))
                        .mapToLong(period -> Collections.min(period))
                        .toArray();
        return (double) Math.min(lowest[1] - lowest[0], lowest[2] - lowest[1]) / length;
    }

    private static List<Long> values(Measure measure, List<Map<Measure, Long>> weeks) {
        return weeks.stream().map(each -> each.getOrDefault(measure, 0L)).toList();
    }

    /** Reports the measures that have ever exceeded their limits, and those that kept growing. */
    static void check(List<Map<Measure, Long>> weeks, long nowNs, CheckResult result) {
        weeks.stream()
                .flatMap(week ->
                        week.keySet().stream()
                                .filter(each -> week.getOrDefault(each, 0L) > each.limit()))
                .distinct()
                .forEach(each ->
                        result.add(
                                Violation.GROWING,
                                describe(each, weeks) + ", above the limit of " + each.limit(),
                                nowNs));
        int last = Math.min(CONFIRMATIONS, weeks.size() - WEEKS_MIN + 1);
        for (Measure each : growing(weeks, last)) {
            result.add(Violation.GROWING, describe(each, weeks), nowNs);
        }
    }

    static String describe(Measure measure, List<Map<Measure, Long>> weeks) {
        return "%s of %s, by week: %s"
                .formatted(measure.name(), measure.node(), values(measure, weeks));
    }
}

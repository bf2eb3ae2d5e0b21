package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.ClusterViews.Rates;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore;
import io.taffrail.kernel.runtime.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Records the time series of the dashboard, one point a second. */
final class SeriesRecorder {

    /** Lags from an older snapshot are not recorded. */
    private static final long GROUPS_AGE_MS_MAX = 15_000;

    private final TimeSeriesStore store;

    SeriesRecorder(TimeSeriesStore store) {
        this.store = store;
    }

    void record(
            ImageTally tally, BrokerPolls brokers, @Nullable GroupSnapshot snapshot, Moment now) {
        store.begin(now.wallMs());
        rates("", brokers.rates());
        store.putPeak("under_replicated", tally.underReplicated());
        store.putPeak("offline", tally.offline());
        tally.image()
                .brokers()
                .forEach(broker -> {
                    BrokerSample sample = brokers.of(broker.id());
                    if (sample != null) {
                        rates("broker/" + broker.id() + "/", sample.rates());
                    }
                    stats("broker/" + broker.id() + "/", brokers.stats(broker.id()));
                    brokers.diskRates(broker.id()).forEach(rate -> disk(broker.id(), rate));
                });
        brokers.topics()
                .forEach((topic, sample) -> {
                    String name = "topic/" + topic + "/";
                    store.offer(
                            name + "records_in", sample.recordsInPerS(), sample.isActive(), false);
                    store.offer(name + "bytes_in", sample.bytesInPerS(), sample.isActive(), false);
                });
        if (snapshot != null && now.msSince(snapshot.at()) <= GROUPS_AGE_MS_MAX) {
            groups(snapshot, tally.offline() == 0);
        }
        store.end();
    }

    /** A missing measurement leaves a gap instead of a zero. */
    private void rates(String prefix, @Nullable Rates measured) {
        if (measured != null) {
            store.putMean(prefix + "records_in", measured.recordsInPerS());
            store.putMean(prefix + "bytes_in", measured.bytesInPerS());
            store.putMean(prefix + "bytes_out", measured.bytesOutPerS());
        }
    }

    private void stats(String prefix, @Nullable StatsWindow stats) {
        if (stats != null) {
            store.putPeak(prefix + "heap_bytes", stats.jvm().heapUsedBytes());
            Double produceMs = stats.latestMeanMs("Produce");
            if (produceMs != null) {
                store.putMean(prefix + "produce_ms", produceMs);
            }
        }
    }

    private void disk(int brokerId, DiskSample.Rate rate) {
        String prefix = "broker/" + brokerId + "/disk_" + rate.activity();
        Double waitMs = rate.waitMs();
        store.offer(prefix + "_bytes", rate.bytesPerS(), waitMs != null, false);
        if (waitMs != null) {
            store.offer(prefix + "_wait_ms", waitMs, true, false);
        }
    }

    /**
     * @param areAllOnline if not, the groups of an offline coordinator partition are missing
     */
    void groups(GroupSnapshot snapshot, boolean areAllOnline) {
        double worst = 0;
        boolean isKnown = areAllOnline;
        int seen = 0;
        for (GroupEntry group : snapshot.groups().values()) {
            // The groups beyond the limit are never measured, and must not blank the chart.
            isKnown &=
                    seen++ >= GroupSnapshots.GROUPS_MAX || (group.isComplete() && group.isTimed());
            if (group.isComplete()) {
                Double seconds = group.seconds();
                boolean isActive = group.members() > 0 || group.records() > 0;
                String name = "group/" + group.name() + "/";
                store.offer(name + "lag_records", group.records(), isActive, true);
                if (seconds != null) {
                    store.offer(name + "lag_seconds", seconds, isActive, true);
                    worst = group.isAbandoned() ? worst : Math.max(worst, seconds);
                }
            }
        }
        if (isKnown || worst > 0) {
            store.putPeak("worst_lag_seconds", worst);
        }
    }

    /**
     * The series for a request without names: those of the cluster and its brokers, except the
     * disks.
     */
    static List<String> clusterSeries(Collection<String> names) {
        List<String> clusterSeries = new ArrayList<>();
        for (String name : names) {
            boolean isTopicOrGroup = name.startsWith("topic/") || name.startsWith("group/");
            if (!isTopicOrGroup && !name.contains("/disk_")) {
                clusterSeries.add(name);
            }
        }
        return clusterSeries;
    }
}

package io.taffrail.gateway.dashboard.live;

import io.taffrail.gateway.dashboard.Channel;
import io.taffrail.gateway.dashboard.Dashboard;
import io.taffrail.gateway.dashboard.series.TimeSeriesStore.SeriesView;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * The new points of time series, shared by all viewers of the same series. Earlier points are not
 * kept here.
 */
final class SeriesFeed implements LiveFeed {

    private static final JsonMapper JSON = JsonMapper.shared();

    /** After a step of the clock or a long pause, a snapshot replaces the points. */
    private static final int APPENDS_MAX = 60;

    private final Channel.Series channel;
    private final Dashboard dashboard;

    // Guarded by this.
    private final Set<Viewer> viewers = new LinkedHashSet<>();
    private long endMs;

    /** The next point of each series. */
    private record Append(long endMs, Map<String, @Nullable Double> values) {}

    SeriesFeed(Channel.Series channel, Dashboard dashboard) {
        this.channel = channel;
        this.dashboard = dashboard;
    }

    @Override
    public synchronized void join(Viewer viewer) {
        SeriesView whole;
        do {
            // All viewers must end at the same point, and a new point may be added meanwhile.
            refresh();
            whole = dashboard.whole(channel);
        } while (!viewers.isEmpty() && whole.endMs() != endMs);
        endMs = whole.endMs();
        viewer.update("snapshot", JSON.writeValueAsBytes(whole));
        viewers.add(viewer);
    }

    @Override
    public synchronized void leave(Viewer viewer) {
        viewers.remove(viewer);
    }

    @Override
    public synchronized boolean isUnwatched() {
        return viewers.isEmpty();
    }

    @Override
    public synchronized void refresh() {
        if (viewers.isEmpty() || dashboard.endMs(channel) == endMs) {
            return;
        }
        SeriesView more = dashboard.since(channel, endMs);
        long steps = (more.endMs() - endMs) / more.stepMs();
        if (steps < 0 || steps > APPENDS_MAX) {
            SeriesView whole = dashboard.whole(channel);
            endMs = whole.endMs();
            byte[] json = JSON.writeValueAsBytes(whole);
            viewers.forEach(viewer -> viewer.update("snapshot", json));
            return;
        }
        for (int i = 0; i < steps; i++) {
            endMs += more.stepMs();
            Map<String, @Nullable Double> values = new LinkedHashMap<>();
            for (Map.Entry<String, List<@Nullable Double>> series : more.series().entrySet()) {
                values.put(series.getKey(), series.getValue().get(i));
            }
            byte[] json = JSON.writeValueAsBytes(new Append(endMs, values));
            viewers.forEach(viewer -> viewer.update("append", json));
        }
    }
}

package io.taffrail.gateway.dashboard.series;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All series of a gateway, by name. Each takes up to 73 kB (18,180 points of four bytes), so {@link
 * #SERIES_MAX} of them take 30 MB. At the limit, a new series replaces the one that has been idle
 * the longest, or is dropped if none is idle.
 *
 * <p>Series are kept in memory only. Thread-safe.
 */
public final class TimeSeriesStore {

    static final int SERIES_MAX = 400;

    /** A series with activity in this time is not replaced. */
    private static final long BUSY_MS = 60_000;

    private final Map<String, Series> series = new HashMap<>();
    private long nowMs = -1;
    private long knownMs = -1;

    /** No series was last active before this time. */
    private long quietestMs;

    /**
     * Time series.
     *
     * @param endMs the end of the last point, in epoch milliseconds
     * @param series the points of each, oldest first, all of the same length; null for a missing
     *     point
     */
    public record SeriesView(long stepMs, long endMs, Map<String, List<@Nullable Double>> series) {}

    /** Sets the time of the next points. If the clock was set back, drops the points after it. */
    public synchronized void begin(long timeMs) {
        if (timeMs < nowMs) {
            series.values().forEach(each -> each.truncate(timeMs));
            knownMs = Math.min(knownMs, timeMs);
            quietestMs = Math.min(quietestMs, timeMs);
        }
        nowMs = timeMs;
    }

    /** Completes the points of the current time and makes them readable. */
    public synchronized void end() {
        series.values().forEach(each -> each.closeBefore(nowMs));
        knownMs = nowMs;
    }

    /** Adds to a series that is always kept; coarser points are means. */
    public synchronized void putMean(String name, double value) {
        series.computeIfAbsent(name, _ -> new Series(false)).put(nowMs, value, true);
    }

    /** Adds to a series that is always kept; coarser points are maxima. */
    public synchronized void putPeak(String name, double value) {
        series.computeIfAbsent(name, _ -> new Series(true)).put(nowMs, value, true);
    }

    /**
     * Adds to a series that is kept only while there is room.
     *
     * @param isActive whether there is activity now; a series starts with its first activity
     * @param isPeak whether coarser points are maxima instead of means
     */
    public synchronized void offer(String name, double value, boolean isActive, boolean isPeak) {
        Series known = series.get(name);
        if (known == null && isActive && hasRoom()) {
            known = new Series(isPeak);
            series.put(name, known);
        }
        if (known != null) {
            known.put(nowMs, value, isActive);
        }
    }

    private boolean hasRoom() {
        if (series.size() < SERIES_MAX) {
            return true;
        }
        if (nowMs - quietestMs <= BUSY_MS) {
            return false;
        }
        var quietest =
                series.entrySet().stream()
                        .min(Comparator.comparingLong(entry -> entry.getValue().activeMs()))
                        .orElseThrow();
        quietestMs = quietest.getValue().activeMs();
        boolean isQuiet = nowMs - quietestMs > BUSY_MS;
        if (isQuiet) {
            series.remove(quietest.getKey());
        }
        return isQuiet;
    }

    /** The names of all series, sorted. */
    public synchronized Collection<String> names() {
        return new TreeSet<>(series.keySet());
    }

    /** The end of the last point of all series, in epoch milliseconds. */
    public synchronized long endMs(Resolution resolution) {
        // A step has a point only once it has ended.
        return resolution.step(knownMs) * resolution.stepMs();
    }

    /** All points of these series; an unknown series has no points. */
    public synchronized SeriesView whole(Resolution resolution, Collection<String> names) {
        long endStep = resolution.step(knownMs);
        long first = endStep - 1;
        for (String name : names) {
            Series known = series.get(name);
            if (known != null) {
                first = Math.min(first, known.ring(resolution).firstStep());
            }
        }
        return view(resolution, names, Math.max(first, endStep - resolution.points()), endStep);
    }

    /** The points since a time. */
    public synchronized SeriesView since(
            Resolution resolution, Collection<String> names, long endMs) {
        long endStep = resolution.step(knownMs);
        long from = Math.max(resolution.step(endMs), endStep - resolution.points());
        return view(resolution, names, from, endStep);
    }

    private SeriesView view(
            Resolution resolution, Collection<String> names, long fromStep, long endStep) {
        Map<String, List<@Nullable Double>> views = new LinkedHashMap<>();
        for (String name : names) {
            Series known = series.get(name);
            List<@Nullable Double> points = new ArrayList<>();
            for (long step = fromStep; step < endStep; step++) {
                points.add(known == null ? null : point(known.ring(resolution).get(step)));
            }
            views.put(name, points);
        }
        return new SeriesView(resolution.stepMs(), endStep * resolution.stepMs(), views);
    }

    private static @Nullable Double point(float value) {
        return Float.isNaN(value) ? null : Double.valueOf(Math.round(value * 10.0) / 10.0);
    }
}

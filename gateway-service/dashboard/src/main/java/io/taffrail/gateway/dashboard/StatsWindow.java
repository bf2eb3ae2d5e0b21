package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.BrokerViews.BrokerJvm;
import io.taffrail.gateway.dashboard.BrokerViews.RequestTimes;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.BrokerStats.Jvm;
import io.taffrail.protocol.wire.BrokerStats.Requests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A broker's statistics of the last minute. Immutable.
 *
 * @param samples the samples since the broker's last start, oldest first; at least one
 * @param atMs when this gateway received the newest, by its monotonic clock
 */
record StatsWindow(List<BrokerStats> samples, long atMs) {

    private static final long WINDOW_MS = 60_000;

    static StatsWindow of(@Nullable StatsWindow before, BrokerStats now, long nowMs) {
        long uptimeMs = now.jvm().uptimeMs();
        // After a restart or a long silence, earlier totals are not comparable.
        boolean continues =
                before != null
                        && before.samples.getLast().jvm().uptimeMs() < uptimeMs
                        && nowMs - before.atMs < uptimeMs;
        Stream<BrokerStats> kept =
                before != null && continues
                        ? before.samples.stream()
                                .filter(each -> uptimeMs - each.jvm().uptimeMs() <= WINDOW_MS)
                        : Stream.empty();
        return new StatsWindow(Stream.concat(kept, Stream.of(now)).toList(), nowMs);
    }

    BrokerJvm jvm() {
        Jvm first = samples.getFirst().jvm();
        Jvm last = samples.getLast().jvm();
        long tookMs = last.uptimeMs() - first.uptimeMs();
        return new BrokerJvm(
                last.uptimeMs(),
                last.heapUsedBytes(),
                last.heapMaxBytes(),
                last.threads(),
                tookMs == 0 || last.cpuMs() < 0
                        ? null
                        : Double.valueOf(
                                Rounding.tenths(100.0 * (last.cpuMs() - first.cpuMs()) / tookMs)),
                tookMs == 0
                        ? null
                        : Double.valueOf(
                                Rounding.tenths(100.0 * (last.gcMs() - first.gcMs()) / tookMs)));
    }

    /** Null before the second sample. */
    @Nullable List<RequestTimes> requests() {
        return samples.size() < 2 ? null : since(samples.getFirst());
    }

    /** The mean time of an API's requests between the last two samples; null without any. */
    @Nullable Double latestMeanMs(String api) {
        return samples.size() < 2
                ? null
                : since(samples.get(samples.size() - 2)).stream()
                        .filter(each -> each.api().equals(api))
                        .map(RequestTimes::meanMs)
                        .findFirst()
                        .orElse(null);
    }

    private List<RequestTimes> since(BrokerStats then) {
        BrokerStats now = samples.getLast();
        long tookMs = now.jvm().uptimeMs() - then.jvm().uptimeMs();
        List<RequestTimes> times = new ArrayList<>();
        for (Requests total : now.requests()) {
            Requests earlier =
                    then.requests().stream()
                            .filter(each -> each.api().equals(total.api()))
                            .findFirst()
                            .orElse(new Requests(total.api(), 0, 0, 0));
            long count = total.count() - earlier.count();
            if (count > 0) {
                times.add(
                        new RequestTimes(
                                total.api(),
                                Math.round(count * 100_000.0 / tookMs) / 100.0,
                                (total.totalUs() - earlier.totalUs()) / count / 1_000.0,
                                total.recentMaxUs() / 1_000.0));
            }
        }
        times.sort(
                Comparator.comparingDouble(RequestTimes::perS)
                        .reversed()
                        .thenComparing(RequestTimes::api));
        return times;
    }
}

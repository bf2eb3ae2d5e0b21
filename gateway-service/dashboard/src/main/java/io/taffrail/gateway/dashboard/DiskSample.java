package io.taffrail.gateway.dashboard;

import io.taffrail.protocol.wire.DiskActivitiesResponse;
import io.taffrail.protocol.wire.DiskActivitiesResponse.Activity;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A broker's disk activities between two polls.
 *
 * @param rates of the activities that have ever used a disk; empty after a restart
 */
record DiskSample(DiskActivitiesResponse totals, List<Rate> rates) {
    /**
     * @param waitMs the mean of its steps, or null without any
     */
    record Rate(String activity, double bytesPerS, @Nullable Double waitMs) {}

    static DiskSample of(@Nullable DiskSample before, DiskActivitiesResponse now) {
        return new DiskSample(now, before == null ? List.of() : between(before.totals, now));
    }

    private static List<Rate> between(DiskActivitiesResponse then, DiskActivitiesResponse now) {
        long tookMs = now.stopwatchMs() - then.stopwatchMs();
        List<Rate> rates = new ArrayList<>();
        for (Activity total : now.activities()) {
            Activity earlier =
                    then.activities().stream()
                            .filter(each -> each.name().equals(total.name()))
                            .findFirst()
                            .orElse(total);
            long steps = total.steps() - earlier.steps();
            long bytes = total.bytes() - earlier.bytes();
            if (tookMs <= 0 || steps < 0 || bytes < 0) {
                return List.of();
            }
            if (total.steps() > 0) {
                rates.add(
                        new Rate(
                                total.name(),
                                1_000.0 * bytes / tookMs,
                                steps == 0
                                        ? null
                                        : Double.valueOf(
                                                (total.waitUs() - earlier.waitUs())
                                                        / 1_000.0
                                                        / steps)));
            }
        }
        return rates;
    }
}

package io.taffrail.gateway.lag;

import io.taffrail.gateway.clusterclient.LocalGroups;
import io.taffrail.gateway.clusterclient.LocalGroups.LocalGroup;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodically measures the groups that this gateway coordinates, so that a scrape only reads
 * stored values. One round runs at a time, with at most three requests to each broker and a limited
 * number of reads.
 *
 * <p>Only partitions that groups read are queried, because querying another would open its log just
 * for the metrics.
 */
public final class LagRounds {

    private static final Logger LOG = LoggerFactory.getLogger(LagRounds.class);

    private final LocalGroups localGroups;
    private final IncrementalLags lags;
    private final Clock clock;
    private final LagLimits limits;
    private final LagSeries series;
    private final AtomicBoolean isInProgress = new AtomicBoolean();
    private long beganNs;
    private boolean hasBegun;
    private int rotation;
    private volatile Measured last = new Measured(Map.of(), 0);

    /** The lags of each local group, without those that could not be measured. */
    public record Measured(Map<String, List<Lag>> groups, long stopwatchMs) {}

    public LagRounds(
            LocalGroups localGroups,
            IncrementalLags lags,
            Clock clock,
            LagLimits limits,
            LagSeries series) {
        this.localGroups = localGroups;
        this.lags = lags;
        this.clock = clock;
        this.limits = limits;
        this.series = series;
    }

    /** Starts a round if one is due. Always called on the same loop. */
    public void tick() {
        boolean isTime =
                !hasBegun || clock.nanoTime() - beganNs >= limits.intervalMs() * 1_000_000L;
        if (isTime && isInProgress.compareAndSet(false, true)) {
            hasBegun = true;
            beganNs = clock.nanoTime();
            round().whenComplete((_, failure) -> {
                isInProgress.set(false);
                if (failure != null) {
                    LOG.error("consumer lag could not be measured", failure);
                }
            });
        }
    }

    /** The result of the latest round. Thread-safe. */
    public Measured last() {
        return last;
    }

    private CompletableFuture<Void> round() {
        return localGroups
                .survey()
                .thenCompose(groups ->
                        lags.of(rotated(groups), limits.readsMax())
                                // Not on the shared loop, since there may be many series.
                                .thenAcceptAsync(result -> publish(groups, result.groups())));
    }

    /** Rotates the groups between rounds, because the number of reads is limited. */
    private List<GroupToMeasure> rotated(List<LocalGroup> groups) {
        List<GroupToMeasure> progress = new ArrayList<>();
        for (LocalGroup group : groups) {
            progress.add(new GroupToMeasure(group.group(), group.committed(), group.assigned()));
        }
        rotation = progress.isEmpty() ? 0 : (rotation + progress.size() / 3 + 1) % progress.size();
        Collections.rotate(progress, rotation);
        return progress;
    }

    private void publish(List<LocalGroup> groups, Map<String, List<Lag>> measured) {
        Map<String, List<Lag>> ofGroups = HashMap.newHashMap(groups.size());
        for (LocalGroup group : groups) {
            String name = group.group();
            ofGroups.put(name, withEarlierTimes(name, measured.getOrDefault(name, List.of())));
        }
        last = new Measured(ofGroups, clock.stopwatchMs());
        series.publish(groups, ofGroups, clock.nowMs());
    }

    /**
     * A gap would restart the timers of Prometheus alerts. The earlier age can only overstate the
     * lag.
     */
    private List<Lag> withEarlierTimes(String group, List<Lag> measured) {
        if (measured.stream().noneMatch(Lag::isUnmeasured)) {
            return measured;
        }
        Map<TopicPartition, @Nullable Long> times = new HashMap<>();
        last.groups()
                .getOrDefault(group, List.of())
                .forEach(lag -> times.put(lag.partition(), lag.firstUnreadMs()));
        return measured.stream()
                .map(lag ->
                        lag.isUnmeasured()
                                ? lag.startingAt(lag.nextOffset(), times.get(lag.partition()))
                                : lag)
                .toList();
    }
}

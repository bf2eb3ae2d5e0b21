package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.dashboard.BrokerSample.TopicSample;
import io.taffrail.gateway.dashboard.ClusterViews.Rates;
import io.taffrail.kernel.config.GroupConfigs;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCounters;
import io.taffrail.protocol.wire.BrokerStats;
import io.taffrail.protocol.wire.BrokerTieringResponse;
import io.taffrail.protocol.wire.HeldRecordsResponse;
import io.taffrail.protocol.wire.RejectedWrites;
import io.taffrail.protocol.wire.StrayLogsRequest;
import io.taffrail.protocol.wire.StrayLogsResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Polls the counters of each broker once per tick, with at most one request in flight. An
 * unresponsive broker delays no page, and its last counters are shown for 5 seconds.
 */
final class BrokerPolls {

    private static final long SILENT_MS = 5_000;

    private final BrokerProbe probe;
    private final ClusterMetadata metadata;
    private final Clock clock;
    private final Map<Integer, BrokerSample> samples = new ConcurrentHashMap<>();
    private final Map<Integer, List<RejectedWrites>> rejected = new ConcurrentHashMap<>();
    private final Map<Integer, BrokerCompaction> compactions = new ConcurrentHashMap<>();
    private final Map<Integer, BrokerTieringResponse> tiering = new ConcurrentHashMap<>();
    private final Map<Integer, Integer> strays = new ConcurrentHashMap<>();
    private final Map<Integer, StatsWindow> stats = new ConcurrentHashMap<>();
    private final Map<Integer, DiskSample> disks = new ConcurrentHashMap<>();
    private final Map<Integer, HeldRecordsResponse> held = new ConcurrentHashMap<>();
    private final Set<Integer> inFlight = ConcurrentHashMap.newKeySet();

    // Summed again only when a sample's topics have changed.
    private volatile TopicTotals totals = new TopicTotals(Map.of(), Map.of());

    private volatile Features features = Features.of(MetadataImage.EMPTY);

    /** What needs additional polls in an image. */
    private record Features(MetadataImage image, boolean hasHold, boolean hasTieredTopic) {
        static Features of(MetadataImage image) {
            boolean hasHold = false;
            boolean hasTieredTopic = false;
            for (ConfigResource resource : image.configuredResources()) {
                Map<String, String> settings = image.configs(resource);
                hasHold |=
                        TopicQueues.isOwn(resource)
                                || settings.containsKey(TopicConfigs.RETENTION_GROUPS)
                                || settings.containsKey(GroupConfigs.RETENTION_TOPICS);
                hasTieredTopic |= TierConfigs.isSet(settings, TierConfigs.ENABLE);
            }
            return new Features(image, hasHold, hasTieredTopic);
        }
    }

    private record TopicTotals(Map<Integer, BrokerSample> of, Map<String, TopicSample> topics) {}

    BrokerPolls(BrokerProbe probe, ClusterMetadata metadata, Clock clock) {
        this.probe = probe;
        this.metadata = metadata;
        this.clock = clock;
    }

    /** Thread-safe and non-blocking. */
    void tick() {
        MetadataImage image = metadata.image();
        Set<Integer> brokers =
                image.brokers().stream().map(NodeImage::id).collect(Collectors.toSet());
        samples.keySet().retainAll(brokers);
        rejected.keySet().retainAll(brokers);
        compactions.keySet().retainAll(brokers);
        strays.keySet().retainAll(brokers);
        stats.keySet().retainAll(brokers);
        disks.keySet().retainAll(brokers);
        tiering.keySet().retainAll(brokers);
        Features known = features;
        Features used = known.image == image ? known : Features.of(image);
        features = used;
        held.keySet().retainAll(used.hasHold ? brokers : Set.of());
        for (int id : brokers) {
            if (inFlight.add(id)) {
                if (used.hasTieredTopic || TierConfigs.hasStore(image, id)) {
                    pollTiering(id);
                } else {
                    tiering.remove(id);
                }
                pollDisks(id);
                if (used.hasHold) {
                    pollHeld(id);
                }
                poll(id);
            }
        }
    }

    private void pollHeld(int id) {
        var _ =
                probe.heldRecords(id)
                        .thenAccept(response ->
                                response.accept(
                                        given -> held.put(id, given), _ -> held.remove(id)));
    }

    /** What the responding brokers keep beyond retention. */
    HeldRecords held() {
        return new HeldRecords(
                metadata.image(),
                held.values().stream().flatMap(each -> each.held().stream()).toList(),
                clock.nowMs());
    }

    private void pollTiering(int id) {
        probe.tiering(id)
                .thenAccept(response ->
                        response.accept(given -> tiering.put(id, given), _ -> tiering.remove(id)));
    }

    private void pollDisks(int id) {
        probe.diskActivities(id)
                .thenAccept(response ->
                        response.accept(
                                given ->
                                        disks.compute(
                                                id, (_, before) -> DiskSample.of(before, given)),
                                _ -> disks.remove(id)));
    }

    /** Null if the broker does not report them. */
    @Nullable Integer cores(int brokerId) {
        DiskSample sample = disks.get(brokerId);
        return sample == null ? null : sample.totals().cores();
    }

    /** Empty if the broker does not report them. */
    List<DiskSample.Rate> diskRates(int brokerId) {
        DiskSample sample = disks.get(brokerId);
        return sample == null ? List.of() : sample.rates();
    }

    private void poll(int id) {
        probe.rejectedWrites(id)
                .whenComplete((response, _) ->
                        // The earlier rejections of an unresponsive broker are stale.
                        rejected.put(
                                id,
                                response instanceof CallResult.Success<List<RejectedWrites>> given
                                        ? given.value()
                                        : List.of()));
        probe.compaction(id, null)
                .whenComplete((response, _) ->
                        compactions.put(
                                id,
                                response instanceof CallResult.Success<BrokerCompaction> given
                                        ? given.value()
                                        : BrokerCompaction.NONE));
        probe.strays(id, StrayLogsRequest.count())
                .whenComplete((response, _) ->
                        strays.put(
                                id,
                                response instanceof CallResult.Success<StrayLogsResponse> given
                                        ? given.value().count()
                                        : 0));
        probe.stats(id, false)
                .thenAccept(response -> {
                    if (response instanceof CallResult.Success<BrokerStats> given) {
                        stats.compute(
                                id,
                                (_, earlier) ->
                                        StatsWindow.of(
                                                earlier, given.value(), clock.stopwatchMs()));
                    }
                });
        BrokerSample before = samples.get(id);
        long known = before == null ? BrokerCounters.NO_STAMP : before.counters().stamp();
        probe.counters(id, known, null)
                .whenComplete((response, _) -> {
                    try {
                        if (response instanceof CallResult.Success<BrokerCounters> given) {
                            samples.put(
                                    id,
                                    BrokerSample.of(before, given.value(), clock.stopwatchMs()));
                        }
                    } finally {
                        inFlight.remove(id);
                    }
                });
    }

    /** The last counters of a broker; null when they are older than 5 seconds. */
    @Nullable BrokerSample of(int brokerId) {
        BrokerSample sample = samples.get(brokerId);
        return sample == null || clock.stopwatchMs() - sample.atMs() > SILENT_MS ? null : sample;
    }

    /** A broker's JVM and request statistics; null if they are older than 5 seconds. */
    @Nullable StatsWindow stats(int brokerId) {
        StatsWindow window = stats.get(brokerId);
        return window == null || clock.stopwatchMs() - window.atMs() > SILENT_MS ? null : window;
    }

    /** The sum over all brokers that report rates; null if none does. */
    @Nullable Rates rates() {
        Rates sum = null;
        for (int id : samples.keySet()) {
            BrokerSample sample = of(id);
            Rates one = sample == null ? null : sample.rates();
            if (one != null) {
                sum = sum == null ? one : sum.plus(one);
            }
        }
        return sum;
    }

    /** The writes that each broker is currently rejecting. Brokers without any are omitted. */
    Map<Integer, List<RejectedWrites>> rejectedWrites() {
        Map<Integer, List<RejectedWrites>> now = new TreeMap<>(rejected);
        now.values().removeIf(List::isEmpty);
        return now;
    }

    /** The compaction status of each broker, including the logs that it cannot compact. */
    Map<Integer, BrokerCompaction> compactions() {
        return new TreeMap<>(compactions);
    }

    /** The problems of each broker that uses object storage. */
    Map<Integer, BrokerTieringResponse> tiering() {
        return new TreeMap<>(tiering);
    }

    /** How many stray logs each broker has. */
    Map<Integer, Integer> strays() {
        return new TreeMap<>(strays);
    }

    /** The counters of each topic, summed over all brokers. */
    Map<String, TopicSample> topics() {
        Map<Integer, BrokerSample> now = new HashMap<>();
        samples.keySet()
                .forEach(id -> {
                    BrokerSample sample = of(id);
                    if (sample != null) {
                        now.put(id, sample);
                    }
                });
        TopicTotals known = totals;
        if (!isSame(known.of, now)) {
            Map<String, TopicSample> sums = new HashMap<>();
            now.values()
                    .forEach(sample ->
                            sample.topics()
                                    .forEach((name, topic) ->
                                            sums.merge(name, topic, TopicSample::plus)));
            known = new TopicTotals(now, sums);
            totals = known;
        }
        return known.topics;
    }

    /** Compares the topics by identity, which is cheaper than comparing their counters. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isSame(
            Map<Integer, BrokerSample> one, Map<Integer, BrokerSample> other) {
        return one.size() == other.size()
                && one.entrySet().stream()
                        .allMatch(entry ->
                                other.get(entry.getKey()) instanceof BrokerSample sample
                                        && sample.topics() == entry.getValue().topics());
    }
}

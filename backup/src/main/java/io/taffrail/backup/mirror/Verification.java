package io.taffrail.backup.mirror;

import io.taffrail.backup.kafka.Connections;
import io.taffrail.backup.kafka.Logs;
import io.taffrail.backup.kafka.PartitionRef;
import io.taffrail.backup.kafka.PublicCluster;
import io.taffrail.backup.kafka.PublicCluster.Layout;
import io.taffrail.backup.kafka.Router;
import io.taffrail.backup.run.Run;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares the records of the topics that are or were mirrored with the source's. */
public final class Verification {

    private final Clusters clusters;
    private final MirrorOptions options;

    /**
     * @param records how many were compared
     * @param uncopiedOffsets how far the target is behind
     * @param problems sentences; empty if the records are equal
     */
    public record Result(String topic, long records, long uncopiedOffsets, List<String> problems) {}

    private record Pair(MirroredTopic topic, PartitionRef source, PartitionRef target) {}

    public Verification(
            Connections source,
            Connections target,
            MirrorOptions options,
            Run run,
            Consumer<String> notes) {
        this.clusters = Clusters.of(source, target, run, notes);
        this.options = options;
    }

    public List<Result> verify() {
        Router.Metadata target = clusters.connect();
        Layout source = clusters.source().layout();
        List<MirroredTopic> topics =
                MirroredTopic.allIn(target).stream()
                        .filter(topic -> topic.isFrom(source) && options.selects(topic.name()))
                        .toList();
        Promotion.requireAny(topics, options, "from cluster " + source.clusterId());
        Promotion.noteUnmirrored(clusters, options, topics);
        clusters.target().awaitLayout();
        List<Pair> pairs = new ArrayList<>();
        for (MirroredTopic topic : topics) {
            PublicCluster.Topic original = topic.in(source);
            if (original != null) {
                PartitionRef.allOf(topic.image()).stream()
                        .limit(original.partitions())
                        .forEach(each ->
                                pairs.add(
                                        new Pair(topic, original.partition(each.number()), each)));
            }
        }
        Map<String, Result> results = new TreeMap<>();
        Map<UUID, MirrorStatus> reported = new StatusLog(clusters.router()).read();
        topics.forEach(topic ->
                add(
                        results,
                        new Result(
                                topic.name(),
                                0,
                                0,
                                knownProblems(topic, source, reported.get(topic.image().id())))));
        compare(pairs).forEach(each -> add(results, each));
        return List.copyOf(results.values());
    }

    /** The records of a gap are gone from both clusters, so only the status shows it. */
    private List<String> knownProblems(
            MirroredTopic topic, Layout source, @Nullable MirrorStatus reported) {
        Set<String> problems =
                new LinkedHashSet<>(
                        TopicStatus.of(topic, reported, Map.of(), clusters.run().nowMs())
                                .problems());
        Problem problem = topic.problemIn(source);
        PublicCluster.Topic original = topic.in(source);
        if (problem != null) {
            problems.add(
                    TopicStatus.describe(PartitionRef.allOf(topic.image()).getFirst(), problem));
        } else if (original != null && original.partitions() > topic.image().partitions().size()) {
            problems.add(
                    "%s: The target has %d of its %d partitions."
                            .formatted(
                                    topic.name(),
                                    topic.image().partitions().size(),
                                    original.partitions()));
        }
        return List.copyOf(problems);
    }

    private List<Result> compare(List<Pair> pairs) {
        List<PartitionRef> targets = pairs.stream().map(Pair::target).toList();
        List<PartitionRef> sources = pairs.stream().map(Pair::source).toList();
        // The target follows the source, so its offsets are read first.
        Map<PartitionRef, Long> starts = clusters.target().offsets(targets, Logs.EARLIEST);
        Map<PartitionRef, Long> ends = clusters.target().offsets(targets, Logs.LATEST);
        starts.putAll(clusters.source().offsets(sources, Logs.EARLIEST));
        ends.putAll(clusters.source().offsets(sources, Logs.LATEST));
        Map<PartitionRef, Result> results = new ConcurrentHashMap<>();
        Run run = clusters.run();
        run.progress().begin("comparing", pairs.size());
        run.forEach(
                pairs,
                pair -> {
                    long behind =
                            ends.getOrDefault(pair.source(), 0L)
                                    - ends.getOrDefault(pair.target(), 0L);
                    long startOffset = starts.getOrDefault(pair.target(), 0L);
                    Comparison.Result compared =
                            new Comparison(
                                            clusters,
                                            pair.source(),
                                            pair.target(),
                                            pair.topic().isCompacted())
                                    .compare();
                    String difference = compared.difference();
                    // A promoted topic has its own producers and retention.
                    if (difference == null && !pair.topic().isPromoted() && behind < 0) {
                        difference =
                                "The target has %d offsets more than the source."
                                        .formatted(-behind);
                    } else if (difference == null
                            && !pair.topic().isPromoted()
                            && startOffset > starts.getOrDefault(pair.source(), 0L)) {
                        difference =
                                "The target lacks the records before offset %d."
                                        .formatted(startOffset);
                    }
                    results.put(
                            pair.target(),
                            new Result(
                                    pair.topic().name(),
                                    compared.records(),
                                    Math.max(0, behind),
                                    difference == null
                                            ? List.of()
                                            : List.of(pair.target() + ": " + difference)));
                    run.progress().advance(1, 0);
                });
        return pairs.stream()
                .map(pair -> Objects.requireNonNull(results.get(pair.target())))
                .toList();
    }

    private static void add(Map<String, Result> results, Result more) {
        results.merge(
                more.topic(),
                more,
                (one, other) ->
                        new Result(
                                one.topic(),
                                one.records() + other.records(),
                                one.uncopiedOffsets() + other.uncopiedOffsets(),
                                Stream.concat(one.problems().stream(), other.problems().stream())
                                        .toList()));
    }
}

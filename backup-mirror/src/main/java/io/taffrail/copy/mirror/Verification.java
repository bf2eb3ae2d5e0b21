package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges.NewTopic;
import io.taffrail.copy.run.Run;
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
import java.util.function.Function;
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

    private record Range(long start, long end) {}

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
        List<MirroredTopic> topics = PromotionPlan.select(target, options, source);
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
        Map<UUID, MirrorStatus> reported = new StatusLog(clusters.router(), clusters.run()).read();
        topics.forEach(topic ->
                add(
                        results,
                        new Result(
                                topic.name(),
                                0,
                                0,
                                knownProblems(topic, source, reported.get(topic.image().id())))));
        TopicPlan plan = TopicCopy.check(clusters, options);
        plan.problems()
                .forEach((problem, topic) ->
                        add(results, new Result(topic, 0, 0, List.of(problem))));
        for (String name : plan.created.stream().map(NewTopic::name).toList()) {
            String problem =
                    name
                            + ": The topic is not mirrored. Mirror it, or leave it out with --exclude.";
            add(results, new Result(name, 0, 0, List.of(problem)));
        }
        compare(pairs, reported).forEach(each -> add(results, each));
        return List.copyOf(results.values());
    }

    /** The records of a gap are gone from both clusters, so only the status shows it. */
    private List<String> knownProblems(
            MirroredTopic topic, Layout source, @Nullable MirrorStatus reported) {
        if (topic.isPromoted()) {
            return List.of();
        }
        Set<String> problems = new LinkedHashSet<>();
        for (PartitionRef partition : PartitionRef.allOf(topic.image())) {
            Problem stored = PartitionCopies.statusOf(partition, reported).problem();
            // The other kind is about the mirror's process, and not about these records.
            if (stored != null && stored.kind() != Problem.Kind.OTHER) {
                problems.add(TopicStatus.describe(partition, stored));
            }
        }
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

    private List<Result> compare(List<Pair> pairs, Map<UUID, MirrorStatus> reported) {
        List<PartitionRef> targets = pairs.stream().map(Pair::target).toList();
        List<PartitionRef> sources = pairs.stream().map(Pair::source).toList();
        // No offset should exceed the next in this order, in which they are therefore read.
        Map<PartitionRef, Long> starts = clusters.target().offsets(targets, Logs.EARLIEST);
        starts.putAll(clusters.source().offsets(sources, Logs.EARLIEST));
        Map<PartitionRef, Long> ends = clusters.target().offsets(targets, Logs.LATEST);
        ends.putAll(clusters.source().offsets(sources, Logs.LATEST));
        Function<PartitionRef, Range> ranges =
                each -> new Range(starts.getOrDefault(each, 0L), ends.getOrDefault(each, 0L));
        Map<PartitionRef, Result> results = new ConcurrentHashMap<>();
        Run run = clusters.run();
        run.progress().begin("comparing", pairs.size());
        run.forEach(
                pairs,
                pair -> {
                    Range original = ranges.apply(pair.source());
                    Range copy = ranges.apply(pair.target());
                    Comparison.Result compared =
                            new Comparison(
                                            clusters,
                                            pair.source(),
                                            pair.target(),
                                            pair.topic().isCompacted())
                                    .compare();
                    String difference =
                            compared.difference() != null
                                    ? compared.difference()
                                    : differenceOf(
                                            pair,
                                            original,
                                            copy,
                                            reported.get(pair.target().topicId()));
                    results.put(
                            pair.target(),
                            new Result(
                                    pair.topic().name(),
                                    compared.records(),
                                    Math.max(0, original.end() - copy.end()),
                                    difference == null
                                            ? List.of()
                                            : List.of(pair.target() + ": " + difference)));
                    run.progress().advance(1, 0);
                });
        return pairs.stream()
                .map(pair -> Objects.requireNonNull(results.get(pair.target())))
                .toList();
    }

    /** A sentence about offsets that only one cluster has, unless the mirror will copy them. */
    private static @Nullable String differenceOf(
            Pair pair, Range original, Range copy, @Nullable MirrorStatus reported) {
        if (pair.topic().isPromoted()) {
            // It has its own producers and retention.
            return null;
        }
        if (copy.end() > original.end()) {
            return "The target has %d offsets more than the source."
                    .formatted(copy.end() - original.end());
        }
        if (copy.start() > original.start()) {
            return "The target lacks the records before offset %d.".formatted(copy.start());
        }
        boolean hasCaughtUp = PartitionCopies.statusOf(pair.target(), reported).copiedUpToMs() >= 0;
        return hasCaughtUp && CopyPosition.isGap(pair.topic().name(), copy.end(), original.start())
                ? CopyPosition.describeGap(copy.end(), original.start())
                : null;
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

package io.taffrail.copy.backup;

import static java.util.function.Predicate.not;

import io.taffrail.copy.Names;
import io.taffrail.copy.backup.Manifest.GroupOffset;
import io.taffrail.copy.backup.Manifest.QueueState;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.Router.Metadata;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies one {@link Cut} of the cluster. If compaction or a deletion removes records of the cut
 * before they are copied, the next round reads a new cut, and copies only what that adds.
 */
final class Snapshot {

    private static final int ROUNDS_MAX = 20;

    private final Router router;
    private final Logs logs;
    private final CutReader cuts;
    private final Copies copies;
    private final Selection selection;
    private final Run run;
    private final Set<String> warnings = ConcurrentHashMap.newKeySet();
    private final Set<UUID> deleted = ConcurrentHashMap.newKeySet();

    /** Their start has passed their copy before, so they are copied first. */
    private final Set<PartitionRef> overtaken = ConcurrentHashMap.newKeySet();

    /** Those of them that hold no positions, so that their copies may pass the cut's end. */
    private List<PartitionRef> followed = List.of();

    /** Why the current round is not consistent, and the remedy for each reason. */
    private final SortedMap<String, String> conflicts = new ConcurrentSkipListMap<>();

    private GroupProgress groups;

    /** A consistent copy. */
    record Result(
            Metadata metadata,
            List<Topic> topics,
            List<GroupOffset> offsets,
            List<QueueState> queues,
            Set<String> warnings) {}

    Snapshot(Router router, Copies copies, BackupOptions options, Run run) {
        this.router = router;
        this.logs = new Logs(router);
        this.cuts = new CutReader(router, options, run, this::follow);
        this.copies = copies;
        this.selection = options.topics();
        this.run = run;
        this.groups = new GroupProgress(logs, run);
    }

    Result take() {
        copies.forgetSources();
        MetadataImage first = router.metadata().image();
        MetadataImage trusted = first;
        for (int round = 0; round < ROUNDS_MAX; round++) {
            if (round > 0) {
                run.progress()
                        .announce(
                                "Copying round %d of at most %d, because %s."
                                        .formatted(round + 1, ROUNDS_MAX, conflicts.firstKey()));
            }
            conflicts.clear();
            run.progress().begin("reading offsets", 0);
            follow();
            Cut cut = cuts.read();
            copy(cut);
            followed = overtaken.stream().filter(not(cut.positions()::contains)).toList();
            MetadataImage schemas = conflicts.isEmpty() ? copySchemas() : MetadataImage.EMPTY;
            MetadataImage after = router.metadata().image();
            if (Collections.disjoint(brokerProcesses(trusted), brokerProcesses(after))) {
                // They may have returned to a copy of their data.
                conflicts.put("all brokers were restarted", "Retry when they are stable");
                copies.forgetSources();
                groups = new GroupProgress(logs, run);
                trusted = after;
            }
            if (conflicts.isEmpty()) {
                selection
                        .topicsOf(first)
                        .filter(topic -> cut.last().image().topic(topic.id()) == null)
                        .forEach(topic -> onDeleted(topic.name(), cut));
                return describe(cut, schemas);
            }
        }
        throw new CopyException(
                "None of %d rounds copied a consistent state. In the last, %s. %s.",
                ROUNDS_MAX, conflicts.firstKey(), conflicts.firstEntry().getValue());
    }

    private static List<UUID> brokerProcesses(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> node.role() == NodeRole.BROKER && !node.fenced())
                .map(NodeImage::incarnationId)
                .toList();
    }

    /** Records can be deleted sooner than a transaction ends, for which the cut waits. */
    private void follow() {
        Map<PartitionRef, Long> ends = logs.offsets(followed, Logs.STABLE);
        run.forEach(ends.entrySet(), end -> copy(end.getKey(), 0, end.getValue()));
    }

    private void copy(Cut cut) {
        cut.late()
                .forEach(each ->
                        conflicts.put(
                                "topic %s was created while the offsets were read"
                                        .formatted(each.topic()),
                                "Retry when fewer topics are being created"));
        List<PartitionRef> urgent =
                Stream.concat(
                                cut.ends().keySet().stream().filter(overtaken::contains),
                                cut.ends().keySet().stream().filter(cut.positions()::contains))
                        .distinct()
                        .toList();
        List<PartitionRef> others =
                cut.ends().keySet().stream()
                        .filter(each ->
                                !overtaken.contains(each) && !cut.positions().contains(each))
                        .toList();
        copy("copying positions", cut, urgent);
        if (conflicts.isEmpty()) {
            copy("copying topics", cut, others);
        }
    }

    private void copy(String phase, Cut cut, List<PartitionRef> partitions) {
        run.progress().begin(phase, copies.remaining(cut.starts(), cut.ends(), partitions));
        run.forEach(
                partitions,
                partition -> {
                    LogScan.Result copied =
                            copy(partition, cut.startOf(partition), cut.endOf(partition));
                    if (copied != null) {
                        checkStart(cut, partition, copied.startOffset());
                        checkEnd(cut, partition, copied.endOffset());
                    }
                });
    }

    /** A restored consumer would skip the records that were deleted since the cut. */
    private void checkStart(Cut cut, PartitionRef partition, long startOffset) {
        if (startOffset > cut.startOf(partition)) {
            overtaken.add(partition);
            conflicts.put(
                    "records of topic %s were deleted before they were copied"
                            .formatted(partition.topic()),
                    "Increase its retention or the interval at which it is purged, such as Kafka Streams' repartition.purge.interval.ms, or leave it out with --exclude");
        }
    }

    /** A position from after the cut can refer to records that the cut lacks. */
    private void checkEnd(Cut cut, PartitionRef partition, long endOffset) {
        if (endOffset > cut.endOf(partition) && cut.positions().contains(partition)) {
            conflicts.put(
                    "topic %s was compacted before it was copied".formatted(partition.topic()),
                    "Increase its min.compaction.lag.ms");
        }
    }

    /** Records refer to schemas, so these are read last. Returns the metadata with their topic. */
    private MetadataImage copySchemas() {
        run.progress().begin("copying schemas", 0);
        MetadataImage image = router.metadata().image();
        for (TopicImage topic : schemasOf(image).toList()) {
            PartitionRef.allOf(topic).forEach(each -> copy(each, 0, logs.highWatermark(each)));
        }
        return image;
    }

    private Stream<TopicImage> schemasOf(MetadataImage image) {
        return selection.topicsOf(image).filter(topic -> topic.name().equals(StateTopics.SCHEMAS));
    }

    /** Null if the topic has been deleted. */
    private LogScan.@Nullable Result copy(
            PartitionRef partition, long startOffset, long endOffset) {
        if (GroupProgress.isStoredIn(partition.topic())) {
            return groups.read(partition, startOffset, endOffset);
        }
        try {
            return copyRecords(partition, startOffset, endOffset);
        } catch (Router.TopicDeleted e) {
            deleted.add(partition.topicId());
            return null;
        }
    }

    private LogScan.Result copyRecords(PartitionRef partition, long startOffset, long endOffset) {
        MetadataImage image = router.image();
        boolean isCompacted = CutReader.isCompacted(image, partition.topic());
        LogScan.Result scanned = copies.copy(partition, startOffset, endOffset, isCompacted);
        long retainedMs =
                EffectiveConfigs.ofCluster(image)
                        .topicLong(partition.topic(), TopicConfigs.DELETE_RETENTION_MS);
        if (scanned.compactedForMs() >= retainedMs
                && isCompacted
                && copies.discardIfCompacted(partition)) {
            conflicts.put(
                    "copying topic %s took longer than its delete.retention.ms of %d, so a deleted key could be restored"
                            .formatted(partition.topic(), retainedMs),
                    "Increase that setting");
        }
        return scanned;
    }

    private Result describe(Cut cut, MetadataImage schemas) {
        MetadataImage image = cut.last().image();
        Map<UUID, TopicImage> included = new LinkedHashMap<>();
        List<Topic> topics = new ArrayList<>();
        Predicate<String> isSelected = selection.in(image);
        for (TopicImage topic : image.topics()) {
            String name = topic.name();
            if (!isSelected.test(name) || GroupProgress.isStoredIn(name)) {
                continue;
            }
            if (Selection.isRestoring(image, topic)) {
                omit(name, "it was being restored");
            } else if (!deleted.contains(topic.id())
                    && cut.ends().keySet().containsAll(PartitionRef.allOf(topic))) {
                included.put(topic.id(), topic);
                topics.add(describe(topic, image));
            } else if (!name.equals(StateTopics.SCHEMAS)) {
                omit(name, "it was deleted during the backup");
            }
        }
        schemasOf(schemas)
                .forEach(topic -> {
                    included.put(topic.id(), topic);
                    topics.add(describe(topic, schemas));
                });
        if (!cut.busy().isEmpty()) {
            warnings.add(
                    "The compacted topics %s were being written while their ends were read. If one of them stores positions in another, its application can skip records after a restore. Name the topics that store positions with --position-topics; see docs/reference/backups.md#positions."
                            .formatted(Names.listed(cut.busy())));
        }
        List<String> erased = KnownErasures.of(router.image()).erasedSince(Long.MAX_VALUE, topics);
        if (!erased.isEmpty()) {
            warnings.add(
                    "The backup can have erased records of these topics, because their erasure had not finished when it began: %s."
                            .formatted(Names.listed(erased)));
        }
        return new Result(
                cut.last(),
                topics,
                groups.offsets(cut.first(), included),
                groups.queues(included),
                warnings);
    }

    private void onDeleted(String topic, Cut cut) {
        if (cut.last().image().topic(topic) == null) {
            omit(topic, "it was deleted during the backup");
        } else {
            warnings.add(
                    "Topic %s was recreated during the backup, so its earlier records are not included."
                            .formatted(topic));
        }
    }

    private void omit(String topic, String reason) {
        warnings.add("Topic %s is not included, because %s.".formatted(topic, reason));
    }

    private Topic describe(TopicImage topic, MetadataImage image) {
        return new Topic(
                topic.id(),
                topic.name(),
                topic.partitions().getFirst().targetReplicas().size(),
                image.configs(ConfigResource.topic(topic.name())),
                copies.erasedSequence(topic.id()),
                PartitionRef.allOf(topic).stream().map(copies::copyOf).toList());
    }
}

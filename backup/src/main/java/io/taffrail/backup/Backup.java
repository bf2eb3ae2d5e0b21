package io.taffrail.backup;

import io.taffrail.backup.Manifest.GroupOffset;
import io.taffrail.backup.Manifest.Partition;
import io.taffrail.backup.Manifest.QueueState;
import io.taffrail.backup.Manifest.Range;
import io.taffrail.backup.Manifest.Topic;
import io.taffrail.backup.Repository.Kind;
import io.taffrail.backup.api.Administration;
import io.taffrail.backup.api.Connections;
import io.taffrail.backup.api.Logs;
import io.taffrail.backup.api.PartitionRef;
import io.taffrail.backup.api.Positions;
import io.taffrail.backup.api.Router;
import io.taffrail.backup.api.Router.Metadata;
import io.taffrail.backup.run.BackupException;
import io.taffrail.backup.run.Run;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.NodeRole;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates one backup. Whatever refers to records is read before them, and their schemas after them,
 * so a restored cluster can repeat work but skips none.
 */
public final class Backup {

    /** Their contents are stored in another form, or belong to clients that must restart. */
    private static final Set<String> NOT_COPIED =
            Set.of(
                    CoordinatedTopics.CONSUMER_OFFSETS,
                    CoordinatedTopics.TRANSACTION_STATE,
                    QueueStateTopic.NAME,
                    CanaryTopic.NAME);

    /** This many small objects at the end of a partition are copied again, into one. */
    private static final int SMALL_OBJECTS_MAX = 32;

    private static final int ATTEMPTS_MAX = 3;

    private final Router router;
    private final Logs logs;
    private final Repository repository;
    private final Secrets secrets;
    private final Run run;
    private final long startedMs;
    private final String id;
    private final List<String> warnings = Collections.synchronizedList(new ArrayList<>());

    /** The warning for each topic that is left out. A later attempt may still copy it. */
    private final Map<UUID, String> omitted = new LinkedHashMap<>();

    /** What the target has of each topic, from an earlier backup or this one. Guarded by this. */
    private final Map<UUID, Topic> copied = new LinkedHashMap<>();

    private String clusterId = "";
    private long savedMs;

    /**
     * What a backup would copy.
     *
     * @param offsets an upper limit of the new records
     * @param continued the backup that it would continue, or null
     */
    public record Plan(int topics, int partitions, long offsets, @Nullable String continued) {}

    public Backup(Connections connections, Repository repository, Secrets secrets, Run run) {
        this.router = new Router(connections, run);
        this.logs = new Logs(router);
        this.repository = repository;
        this.secrets = secrets;
        this.run = run;
        this.startedMs = run.nowMs();
        this.id = repository.newId(startedMs);
    }

    /** Changes nothing. */
    public Plan plan(boolean isFull) {
        MetadataImage image = connect();
        Repository.Entry continued = isFull ? null : inherit();
        List<TopicImage> topics = copyable(image).toList();
        List<PartitionRef> partitions =
                topics.stream().flatMap(topic -> PartitionRef.allOf(topic).stream()).toList();
        return new Plan(
                topics.size(),
                partitions.size(),
                remaining(logs.offsets(partitions, Logs.LATEST)),
                continued == null ? null : continued.id());
    }

    /**
     * @param isFull whether to upload everything again, instead of continuing an earlier backup
     */
    public Manifest create(boolean isFull) {
        MetadataImage first = connect();
        Manifest manifest = copy(first, isFull);
        record(router, first, startedMs);
        return manifest;
    }

    /** Runs an attempt. If no backup has ever worked, its failure makes backups overdue. */
    public static void recordingFailure(Connections connections, Run run, Runnable attempt) {
        var router = new Router(connections, run);
        MetadataImage before = router.metadata().image();
        try {
            attempt.run();
        } catch (RuntimeException e) {
            try {
                if (BackupConfigs.lastMs(before) < 0
                        && BackupConfigs.lastMs(router.metadata().image()) < 0) {
                    record(router, before, 0);
                }
            } catch (BackupException unavailable) {
                e.addSuppressed(unavailable);
            }
            throw e;
        }
    }

    private MetadataImage connect() {
        MetadataImage image = router.metadata().image();
        clusterId = image.clusterId();
        secrets.requireKeyFor(image);
        return image;
    }

    private static void record(Router router, MetadataImage image, long lastMs) {
        if (image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.BACKUPS) {
            new Administration(router)
                    .configure(
                            ConfigResource.ALL_BROKERS,
                            Map.of(BackupConfigs.LAST_MS, Long.toString(lastMs)),
                            Set.of());
        }
    }

    private Manifest copy(MetadataImage first, boolean isFull) {
        begin(isFull);
        Manifest manifest;
        try {
            manifest = copyWithoutRestart(first);
        } catch (BackupException e) {
            saveAfterFailure();
            throw e;
        }
        requireStarted();
        List<String> damaged = repository.missingObjects(manifest.topics());
        if (!damaged.isEmpty()) {
            throw new BackupException(
                    "%s was removed from %s during the backup. Check for lifecycle rules, and retry.",
                    damaged.getFirst(), repository.url());
        }
        repository.write(manifest, Kind.COMPLETE);
        requireStarted();
        repository.delete(Repository.keyOf(id, Kind.STARTED));
        repository.delete(Repository.keyOf(id, Kind.PROGRESS));
        return manifest;
    }

    /** Once this backup's first manifest is written, no deletion removes what it has inherited. */
    private void begin(boolean isFull) {
        run.progress().begin("reading earlier backups", 0);
        Repository.Entry continued = isFull ? null : inherit();
        repository.write(incomplete(), Kind.STARTED);
        if (continued != null && !isStillProtected(continued)) {
            copied.clear();
        }
        savedMs = run.stopwatchMs();
    }

    private boolean isStillProtected(Repository.Entry earlier) {
        return kindsOf(earlier.id()).contains(earlier.isComplete() ? Kind.COMPLETE : Kind.STARTED);
    }

    private Set<Kind> kindsOf(String backup) {
        return repository.index().getOrDefault(backup, Set.of());
    }

    private void requireStarted() {
        if (!kindsOf(id).contains(Kind.STARTED)) {
            repository.delete(Repository.keyOf(id, Kind.COMPLETE));
            repository.delete(Repository.keyOf(id, Kind.PROGRESS));
            throw new BackupException("Backup %s was deleted while it was running.", id);
        }
    }

    /** Takes over the intact objects of the cluster's newest backup, and returns that backup. */
    private Repository.@Nullable Entry inherit() {
        for (var each : repository.index().reversed().entrySet()) {
            // A first manifest alone can name objects that were not protected in time.
            boolean hasCopied = !each.getValue().equals(Set.of(Kind.STARTED));
            Repository.Entry entry =
                    hasCopied ? repository.entry(each.getKey(), each.getValue()) : null;
            Manifest earlier = entry == null ? null : entry.manifest();
            if (earlier != null && earlier.clusterId().equals(clusterId)) {
                Map<String, Long> sizes = repository.sizes(Repository.DATA);
                for (Topic topic : earlier.topics()) {
                    List<Partition> partitions = new ArrayList<>(topic.partitions());
                    partitions.replaceAll(partition -> reusable(partition, sizes));
                    copied.put(
                            topic.id(),
                            new Topic(topic.id(), topic.name(), 0, Map.of(), partitions));
                }
                return entry;
            }
        }
        return null;
    }

    private Partition reusable(Partition earlier, Map<String, Long> sizes) {
        List<Range> intact =
                earlier.ranges().stream()
                        .takeWhile(
                                range -> sizes.getOrDefault(range.object(), -1L) == range.bytes())
                        .toList();
        int small =
                (int)
                        intact.reversed().stream()
                                .takeWhile(range ->
                                        range.bytes()
                                                < run.limits().objectBytes() / SMALL_OBJECTS_MAX)
                                .count();
        List<Range> kept =
                small < SMALL_OBJECTS_MAX ? intact : intact.subList(0, intact.size() - small);
        return kept.size() == earlier.ranges().size()
                ? earlier
                : Partition.endingWith(earlier.startOffset(), kept);
    }

    /**
     * If all brokers were restarted meanwhile, they may have returned to a copy of their data. The
     * positions are then read again, and each partition is compared and continued.
     */
    private Manifest copyWithoutRestart(MetadataImage first) {
        MetadataImage before = first;
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Manifest manifest = copy(before);
            MetadataImage after = router.metadata().image();
            if (!Collections.disjoint(brokerProcesses(before), brokerProcesses(after))) {
                return manifest;
            }
            before = after;
        }
        throw new BackupException(
                "All brokers were restarted %d times during the backup. Retry when they are stable.",
                ATTEMPTS_MAX);
    }

    private static List<UUID> brokerProcesses(MetadataImage image) {
        return image.nodes().stream()
                .filter(node -> node.role() == NodeRole.BROKER && !node.fenced())
                .map(NodeImage::incarnationId)
                .toList();
    }

    private Manifest copy(MetadataImage first) {
        var offsets =
                latestValues(
                        first,
                        CoordinatedTopics.CONSUMER_OFFSETS,
                        "reading group offsets",
                        Positions::offsetKey,
                        Positions::offset);
        var queues =
                latestValues(
                        first,
                        QueueStateTopic.NAME,
                        "reading queues",
                        Positions::queueKey,
                        Positions::queueState);
        Map<UUID, TopicImage> topics = new LinkedHashMap<>();
        copy(
                "copying idempotency keys",
                copyable(first).filter(topic -> topic.name().equals(IdempotencyTopic.NAME)),
                topics);
        Metadata metadata = router.metadata();
        MetadataImage image = metadata.image();
        copy(
                "copying topics",
                copyable(image).filter(topic -> !StateTopics.contains(topic.name())),
                topics);
        MetadataImage last = router.metadata().image();
        copy(
                "copying schemas",
                copyable(last).filter(topic -> topic.name().equals(StateTopics.SCHEMAS)),
                topics);
        image.topics().stream()
                .filter(topic -> isRestoring(image, topic))
                .forEach(topic -> omit(topic, "it was being restored"));
        return new Manifest(
                Manifest.VERSION,
                id,
                clusterId,
                startedMs,
                run.nowMs(),
                metadata.topicDefaults(),
                topics.values().stream()
                        .map(topic ->
                                describe(topic, image.topic(topic.id()) == null ? last : image))
                        .toList(),
                groupOffsets(offsets, first, topics),
                queueStates(queues, topics),
                secrets.hasKey(),
                secrets.seal(image, id, run),
                Stream.concat(warnings.stream(), omitted.values().stream())
                        .sorted()
                        .distinct()
                        .toList());
    }

    private static Stream<TopicImage> copyable(MetadataImage image) {
        return image.topics().stream()
                .filter(topic -> !NOT_COPIED.contains(topic.name()) && !isRestoring(image, topic));
    }

    private static boolean isRestoring(MetadataImage image, TopicImage topic) {
        return EffectiveConfigs.ofCluster(image)
                .topicBoolean(topic.name(), BackupConfigs.IN_PROGRESS);
    }

    /** The logs are read instead of the coordinators, which omit groups while they change. */
    private <K, V> Map<K, V> latestValues(
            MetadataImage image,
            String name,
            String phase,
            Function<ByteBuffer, @Nullable K> keys,
            Function<ByteBuffer, V> values) {
        TopicImage topic = image.topic(name);
        Map<K, V> all = Collections.synchronizedMap(new LinkedHashMap<>());
        Map<PartitionRef, Long> ends =
                logs.offsets(topic == null ? List.of() : PartitionRef.allOf(topic), Logs.LATEST);
        run.progress().begin(phase, remaining(ends));
        run.forEach(
                ends.entrySet(),
                end -> {
                    var sink = new LatestValues<>(keys, values);
                    new LogScan(logs, run, end.getKey(), Partition.EMPTY, sink)
                            .readTo(end.getValue());
                    all.putAll(sink.latest());
                });
        return all;
    }

    /** An offset belongs to the topic that had its name when the offsets were read. */
    private static List<GroupOffset> groupOffsets(
            Map<Positions.OffsetKey, Positions.Offset> offsets,
            MetadataImage before,
            Map<UUID, TopicImage> topics) {
        List<GroupOffset> kept = new ArrayList<>();
        offsets.forEach((key, value) -> {
            TopicImage named = before.topic(key.topic());
            TopicImage topic =
                    topics.get(
                            value.topicId() != null || named == null
                                    ? value.topicId()
                                    : named.id());
            if (topic != null && key.partition() < topic.partitions().size()) {
                kept.add(
                        new GroupOffset(
                                key.group(),
                                topic.id(),
                                key.partition(),
                                value.offset(),
                                value.metadata()));
            }
        });
        return kept;
    }

    private static List<QueueState> queueStates(
            Map<QueueKey, byte[]> queues, Map<UUID, TopicImage> topics) {
        return queues.entrySet().stream()
                .filter(each -> topics.containsKey(each.getKey().topicId()))
                .map(each ->
                        new QueueState(
                                each.getKey().group(),
                                each.getKey().topicId(),
                                each.getKey().partition(),
                                each.getValue()))
                .toList();
    }

    /**
     * @param complete receives the topics that were not deleted meanwhile
     */
    private void copy(String phase, Stream<TopicImage> selected, Map<UUID, TopicImage> complete) {
        List<TopicImage> topics = selected.toList();
        Map<PartitionRef, Long> ends =
                logs.offsets(
                        topics.stream()
                                .flatMap(topic -> PartitionRef.allOf(topic).stream())
                                .toList(),
                        Logs.LATEST);
        run.progress().begin(phase, remaining(ends));
        Set<PartitionRef> done = ConcurrentHashMap.newKeySet();
        run.forEach(
                ends.entrySet(),
                end -> {
                    if (copy(end.getKey(), end.getValue())) {
                        done.add(end.getKey());
                    }
                });
        for (TopicImage topic : topics) {
            if (done.containsAll(PartitionRef.allOf(topic))) {
                complete.put(topic.id(), topic);
                omitted.remove(topic.id());
            } else {
                omit(topic, "it was deleted during the backup");
            }
        }
    }

    private void omit(TopicImage topic, String reason) {
        omitted.put(
                topic.id(),
                "Topic %s is not included, because %s.".formatted(topic.name(), reason));
    }

    private long remaining(Map<PartitionRef, Long> ends) {
        Map<PartitionRef, Long> starts = logs.offsets(List.copyOf(ends.keySet()), Logs.EARLIEST);
        return starts.entrySet().stream()
                .mapToLong(start ->
                        Math.max(
                                0,
                                ends.getOrDefault(start.getKey(), 0L)
                                        - Math.max(
                                                start.getValue(),
                                                copyOf(start.getKey()).endOffset())))
                .sum();
    }

    /** Returns false if the topic has been deleted. */
    private boolean copy(PartitionRef partition, long endOffset) {
        Partition earlier = copyOf(partition);
        var writer =
                new RangeWriter(
                        repository,
                        id,
                        partition,
                        run.limits().objectBytes(),
                        earlier,
                        copy -> onCopied(partition, copy));
        LogScan.Result scanned;
        try {
            scanned = new LogScan(logs, run, partition, earlier, writer).readTo(endOffset);
        } catch (Router.TopicDeleted e) {
            return false;
        }
        onCopied(
                partition,
                new Partition(
                        scanned.startOffset(),
                        scanned.endOffset(),
                        scanned.lastEpoch(),
                        scanned.checked().offset(),
                        scanned.checked().crc(),
                        writer.finish(scanned.startOffset())));
        long retainedMs =
                EffectiveConfigs.ofCluster(router.image())
                        .topicLong(partition.topic(), TopicConfigs.DELETE_RETENTION_MS);
        if (scanned.compactedForMs() >= retainedMs) {
            warnings.add(
                    "Copying topic %s took longer than its delete.retention.ms of %d, so a key that was deleted meanwhile may be restored. Increase that setting."
                            .formatted(partition.topic(), retainedMs));
        }
        return true;
    }

    private synchronized Partition copyOf(PartitionRef partition) {
        Topic topic = copied.get(partition.topicId());
        return topic == null || partition.number() >= topic.partitions().size()
                ? Partition.EMPTY
                : topic.partitions().get(partition.number());
    }

    private synchronized void onCopied(PartitionRef partition, Partition copy) {
        List<Partition> partitions =
                copied.computeIfAbsent(
                                partition.topicId(),
                                topicId ->
                                        new Topic(
                                                topicId,
                                                partition.topic(),
                                                0,
                                                Map.of(),
                                                new ArrayList<>()))
                        .partitions();
        while (partitions.size() <= partition.number()) {
            partitions.add(Partition.EMPTY);
        }
        partitions.set(partition.number(), copy);
        if (run.stopwatchMs() - savedMs >= run.limits().checkpointMs()) {
            repository.write(incomplete(), Kind.PROGRESS);
            savedMs = run.stopwatchMs();
        }
    }

    private void saveAfterFailure() {
        try {
            repository.write(incomplete(), Kind.PROGRESS);
        } catch (BackupException unavailable) {
            // The next backup continues from the last saved progress.
        }
    }

    private synchronized Manifest incomplete() {
        return Manifest.incomplete(
                id, clusterId, startedMs, run.nowMs(), List.copyOf(copied.values()));
    }

    private Topic describe(TopicImage topic, MetadataImage image) {
        return new Topic(
                topic.id(),
                topic.name(),
                topic.partitions().getFirst().targetReplicas().size(),
                image.configs(ConfigResource.topic(topic.name())),
                PartitionRef.allOf(topic).stream().map(this::copyOf).toList());
    }
}

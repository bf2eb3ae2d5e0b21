package io.taffrail.copy.backup;

import io.taffrail.copy.Names;
import io.taffrail.copy.SchemaIdMargin;
import io.taffrail.copy.backup.Manifest.GroupOffset;
import io.taffrail.copy.backup.Manifest.QueueState;
import io.taffrail.copy.backup.RestorePlan.RestoredTopic;
import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Administration.Commit;
import io.taffrail.copy.kafka.Connections;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Positions;
import io.taffrail.copy.kafka.QueueStates;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ConfigChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.metadata.TopicQueues;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * Restores a backup. Its topics reject producers until the last step. Every step can be repeated,
 * and the topics' settings and logs show how far an interrupted restore has come.
 */
public final class Restore {

    private static final int OBJECTS_LISTED_MAX = 10;

    private final Router router;
    private final Logs logs;
    private final Administration administration;
    private final Repository repository;
    private final Run run;

    /**
     * A topic as the cluster has it, or would have it.
     *
     * @param pausedUntilMs when its retention resumes, or 0 if it is not paused
     */
    public record TopicState(
            String name, int partitions, int replicas, long bytes, long pausedUntilMs) {}

    private record Copy(Manifest.Partition source, PartitionRef target) {}

    public Restore(Connections connections, Repository repository, Run run) {
        this.router = new Router(connections, run);
        this.logs = new Logs(router);
        this.administration = new Administration(router);
        this.repository = repository;
        this.run = run;
    }

    /**
     * Checks the backup, the key and the cluster, and changes nothing.
     *
     * @param id null for the backup of an interrupted restore, or else the newest
     */
    public RestorePlan plan(@Nullable String id, Secrets secrets, RestoreOptions given) {
        run.progress().begin("checking", 0);
        Router.Metadata target = router.metadata();
        var interrupted = InterruptedRestore.find(target.image(), given);
        Manifest backup = id == null ? backupOf(interrupted) : repository.find(id);
        RestoreOptions options = interrupted.complete(given, backup);
        MetadataImage source =
                options.isWholeCluster() ? secrets.open(backup) : MetadataImage.EMPTY;
        var plan = new RestorePlan(backup, source, options, target, run.nowMs());
        if (interrupted.backupId().isPresent()) {
            plan.note(
                    "This continues an interrupted restore of backup "
                            + backup.id()
                            + ", with its options.");
        }
        noteErasures(plan, target.image());
        Inspection.Problems damaged =
                new Inspection(repository, run)
                        .missingObjects(
                                plan.unfinished().stream().map(RestoredTopic::source).toList());
        if (damaged.count() > 0) {
            throw new CopyException(
                    "Backup %s has %d missing or truncated objects. Restore another backup, or leave out their topics with --exclude.%n  %s",
                    backup.id(),
                    damaged.count(),
                    damaged.lines().stream()
                            .limit(OBJECTS_LISTED_MAX)
                            .collect(Collectors.joining("\n  ")));
        }

        run.forEach(plan.unfinished(), topic -> create(topic, true));
        return plan;
    }

    private void noteErasures(RestorePlan plan, MetadataImage target) {
        var known = KnownErasures.of(target);
        repository
                .entries(repository.index().tailMap(plan.backup().id(), false))
                .forEach(known::add);
        List<String> erased =
                known.erasedSince(
                        plan.backup().startedMs(),
                        plan.unfinished().stream().map(RestoredTopic::source).toList());
        if (!erased.isEmpty()) {
            plan.note(
                    "Keys were erased from these topics after backup %s: %s. Their records return, so repeat `taffrail erase` after the restore, or restore a later backup."
                            .formatted(plan.backup().id(), Names.listed(erased)));
        }
    }

    private Manifest backupOf(InterruptedRestore interrupted) {
        String id = interrupted.backupId().orElse(null);
        if (id != null
                && !repository
                        .index()
                        .getOrDefault(id, Set.of())
                        .contains(Repository.Kind.COMPLETE)) {
            throw new CopyException(
                    "An interrupted restore of backup %s has not finished the topics %s, but %s does not have that backup. Specify the target that has it, or %s.",
                    id,
                    Names.listed(interrupted.topics().keySet()),
                    repository.url(),
                    InterruptedRestore.remedy(interrupted.topics().keySet()));
        }
        return repository.findToRestore(id);
    }

    /** The plan's topics. What has been restored is read from the cluster. */
    public List<TopicState> describe(RestorePlan plan) {
        MetadataImage image = router.metadata().image();
        return plan.topics().stream().map(topic -> describe(plan, topic, image)).toList();
    }

    private TopicState describe(RestorePlan plan, RestoredTopic planned, MetadataImage image) {
        TopicImage topic = image.topic(planned.name());
        long nowMs = run.nowMs();
        long plannedMs = planned.isExpiring() ? nowMs + plan.options().effectivePauseMs() : 0;
        long untilMs =
                topic == null || Selection.isRestoring(image, topic)
                        ? plannedMs
                        : EffectiveConfigs.ofCluster(image)
                                .topicLong(topic.name(), BackupConfigs.RETENTION_PAUSED_UNTIL_MS);
        return new TopicState(
                planned.name(),
                topic == null ? planned.source().partitions().size() : topic.partitions().size(),
                topic == null
                        ? planned.replicas()
                        : topic.partitions().getFirst().targetReplicas().size(),
                planned.source().sizeBytes(),
                untilMs > nowMs ? untilMs : 0);
    }

    /**
     * @param warnings learns if the backup cannot be protected from expiry, or has damaged dead
     *     letters
     */
    public void apply(RestorePlan plan, Consumer<String> warnings) {
        String id = plan.backup().id();
        String clusterId = router.metadata().image().clusterId();
        var claims = new RestoreClaims(repository);
        // The source cluster sees its own restores in its metadata.
        boolean isClaimed =
                !clusterId.equals(plan.backup().clusterId())
                        && attempt(
                                () -> claims.add(id, clusterId, run.nowMs()),
                                why ->
                                        warnings.accept(
                                                "The backup can expire during this restore. Stop its schedule, or allow writes to restores/ in the target. "
                                                        + why));
        // It may have expired before the claim.
        var _ = repository.find(id);
        restore(plan, warnings);
        if (isClaimed) {
            attempt(
                    () -> claims.remove(id, clusterId),
                    why -> warnings.accept("The backup does not expire for a week. " + why));
        }
    }

    private static boolean attempt(Runnable step, Consumer<String> onFailure) {
        try {
            step.run();
            return true;
        } catch (CopyException e) {
            Run.throwIfCancelled();
            onFailure.accept(String.valueOf(e.getMessage()));
            return false;
        }
    }

    private void restore(RestorePlan plan, Consumer<String> warnings) {
        List<RestoredTopic> open = plan.unfinished();
        write(plan, open, warnings);
        long untilMs = run.nowMs() + plan.options().effectivePauseMs();
        run.progress().begin("opening topics", open.size());
        // Keys and schemas must be known when the first record arrives.
        open.stream()
                .filter(topic -> StateTopics.contains(topic.name()))
                .forEach(topic -> finish(plan, topic, untilMs));
        run.forEach(
                open.stream().filter(topic -> !StateTopics.contains(topic.name())).toList(),
                topic -> finish(plan, topic, untilMs));
    }

    private void write(RestorePlan plan, List<RestoredTopic> topics, Consumer<String> warnings) {
        if (!plan.clusterSettings().isEmpty()) {
            administration.configure(ConfigResource.ALL_BROKERS, plan.clusterSettings(), Set.of());
        }
        run.progress().begin("creating topics", topics.size());
        run.forEach(
                topics,
                topic -> {
                    create(topic, false);
                    run.progress().advance(1, 0);
                });
        MetadataImage image = router.metadata().image();
        Map<UUID, TopicImage> targets = new HashMap<>();
        List<Copy> copies = new ArrayList<>();
        for (RestoredTopic topic : topics) {
            TopicImage target = image.topic(topic.name());
            if (target == null || !plan.isOurs(image, topic.source(), topic.name())) {
                throw new CopyException(
                        "A client has created or deleted topic %s. Stop the clients, delete that topic, and run the command again.",
                        topic.name());
            }
            var mark = RestoreMark.of(plan.backup(), topic.source().name(), plan.options());
            if (!mark.equals(RestoreMark.read(image, topic.name()))) {
                administration.configure(
                        ConfigResource.topic(topic.name()),
                        Map.of(BackupConfigs.RESTORED_FROM, mark.text()),
                        Set.of());
            }
            targets.put(topic.source().id(), target);
            for (int i = 0; i < topic.source().partitions().size(); i++) {
                copies.add(
                        new Copy(
                                topic.source().partitions().get(i),
                                new PartitionRef(target.id(), target.name(), i)));
            }
        }
        run.progress()
                .begin(
                        "restoring records",
                        topics.stream().mapToLong(topic -> topic.source().sizeBytes()).sum());
        run.forEach(copies, this::write);
        if (plan.options().restoresPositions()) {
            commitOffsets(plan, targets);
            storeQueues(
                    plan.backup().queues().stream()
                            .filter(each -> targets.containsKey(each.topicId()))
                            .toList(),
                    targets);
            new RestoredLetters(router, repository, run, plan.backup(), targets)
                    .write(plan.letterTopics(), warnings);
        }
        run.progress().begin("restoring access control", 0);
        plan.imports().forEach(administration::importMetadata);
    }

    private void create(RestoredTopic topic, boolean isDryRun) {
        administration.createTopic(
                topic.name(),
                topic.source().partitions().size(),
                topic.replicas(),
                topic.settings(),
                isDryRun);
    }

    private void write(Copy copy) {
        try {
            new PartitionRestore(logs, repository, run, copy.target()).write(copy.source());
        } catch (Router.TopicDeleted e) {
            throw new CopyException(
                    "Topic %s was deleted during the restore. Run the command again.",
                    copy.target().topic());
        }
        if (copy.target().topic().equals(StateTopics.SCHEMAS)) {
            var margin = new SchemaIdMargin();
            repository.forEachRange(copy.source(), range -> margin.add(repository.read(range)));
            logs.restore(copy.target(), margin.batchAt(copy.source().endOffset(), run.nowMs()));
        }
    }

    private void commitOffsets(RestorePlan plan, Map<UUID, TopicImage> targets) {
        Map<UUID, Manifest.Topic> sources =
                plan.topics().stream()
                        .map(RestoredTopic::source)
                        .collect(Collectors.toMap(Manifest.Topic::id, each -> each));
        Map<String, List<Commit>> groups = new TreeMap<>();
        for (GroupOffset each : plan.backup().offsets()) {
            TopicImage target = targets.get(each.topicId());
            if (target != null) {
                // An offset beyond the end would skip the records that are written next.
                long endOffset =
                        Objects.requireNonNull(sources.get(each.topicId()))
                                .partitions()
                                .get(each.partition())
                                .endOffset();
                groups.computeIfAbsent(each.group(), _ -> new ArrayList<>())
                        .add(
                                new Commit(
                                        target.name(),
                                        each.partition(),
                                        Math.min(each.offset(), endOffset),
                                        each.metadata()));
            }
        }
        run.progress().begin("restoring group offsets", groups.size());
        run.forEach(
                groups.entrySet(),
                group -> {
                    administration.commit(group.getKey(), group.getValue());
                    run.progress().advance(1, 0);
                });
    }

    private void storeQueues(List<QueueState> queues, Map<UUID, TopicImage> targets) {
        if (queues.isEmpty()) {
            return;
        }
        run.progress().begin("restoring queues", queues.size());
        new QueueStates(router).createTopic();
        run.forEach(
                queues,
                queue -> {
                    TopicImage topic = Objects.requireNonNull(targets.get(queue.topicId()));
                    boolean isWholeTopic = queue.partition() == QueueKey.WHOLE_TOPIC;
                    administration.storeQueueState(
                            new QueueKey(queue.group(), topic.id(), queue.partition()),
                            isWholeTopic
                                    ? queue.state()
                                    : Positions.withoutEpochs(queue.state(), Long.MAX_VALUE));
                    if (isWholeTopic) {
                        administration.registerQueue(queue.group(), topic.name());
                    }
                    run.progress().advance(1, 0);
                });
        if (TopicQueues.areRecorded(router.image())) {
            recordQueues(queues, targets);
        }
    }

    /** The default retention must wait for the queues before any worker has loaded them. */
    private void recordQueues(List<QueueState> queues, Map<UUID, TopicImage> targets) {
        queues.stream()
                .filter(queue -> !DeadLetter.isRedriveGroup(queue.group()))
                .<MetadataEvent>map(queue ->
                        new ConfigChanged(
                                TopicQueues.existing(
                                        Objects.requireNonNull(targets.get(queue.topicId()))
                                                .name()),
                                TopicQueues.key(queue.group()),
                                TopicQueues.UNKNOWN_START))
                .distinct()
                .gather(Gatherers.windowFixed(RestorePlan.EVENTS_AT_ONCE))
                .forEach(administration::importMetadata);
    }

    private void finish(RestorePlan plan, RestoredTopic topic, long retentionResumesMs) {
        Map<String, String> settings = new TreeMap<>();
        settings.put(
                BackupConfigs.RESTORED_FROM,
                RestoreMark.of(plan.backup(), topic.source().name(), plan.options()).origin());
        if (topic.isExpiring()) {
            settings.put(
                    BackupConfigs.RETENTION_PAUSED_UNTIL_MS, Long.toString(retentionResumesMs));
        }
        administration.configure(
                ConfigResource.topic(topic.name()), settings, Set.of(BackupConfigs.IN_PROGRESS));
        run.progress().advance(1, 0);
    }
}

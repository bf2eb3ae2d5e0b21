package io.taffrail.backup;

import io.taffrail.backup.Manifest.GroupOffset;
import io.taffrail.backup.Manifest.QueueState;
import io.taffrail.backup.RestorePlan.RestoredTopic;
import io.taffrail.backup.api.Administration;
import io.taffrail.backup.api.Administration.Commit;
import io.taffrail.backup.api.Connections;
import io.taffrail.backup.api.Logs;
import io.taffrail.backup.api.PartitionRef;
import io.taffrail.backup.api.Positions;
import io.taffrail.backup.api.Router;
import io.taffrail.backup.run.BackupException;
import io.taffrail.backup.run.Run;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;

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

    private record Copy(Manifest.Partition source, PartitionRef target) {}

    public Restore(Connections connections, Repository repository, Run run) {
        this.router = new Router(connections, run);
        this.logs = new Logs(router);
        this.administration = new Administration(router);
        this.repository = repository;
        this.run = run;
    }

    /** Checks the backup, the key and the cluster, and changes nothing. */
    public RestorePlan plan(Manifest backup, Secrets secrets, RestoreOptions options) {
        run.progress().begin("checking", 0);
        MetadataImage source =
                options.isWholeCluster() ? secrets.open(backup) : MetadataImage.EMPTY;
        var plan = new RestorePlan(backup, source, options, router.metadata(), run.nowMs());
        List<String> damaged =
                repository.missingObjects(
                        plan.unfinished().stream().map(RestoredTopic::source).toList());
        if (!damaged.isEmpty()) {
            throw new BackupException(
                    "Backup %s has %d missing or truncated objects. Restore another backup, or leave out their topics with --exclude.%n  %s",
                    backup.id(),
                    damaged.size(),
                    damaged.stream().limit(OBJECTS_LISTED_MAX).collect(Collectors.joining("\n  ")));
        }
        run.forEach(plan.unfinished(), topic -> create(topic, true));
        return plan;
    }

    /** Returns the time at which retention resumes. */
    public long apply(RestorePlan plan) {
        List<RestoredTopic> open = plan.unfinished();
        write(plan, open);
        long untilMs = run.nowMs() + plan.options().retentionPauseMs();
        run.progress().begin("opening topics", open.size());
        // Keys and schemas must be known when the first record arrives.
        open.stream()
                .filter(topic -> StateTopics.contains(topic.name()))
                .forEach(topic -> finish(topic, untilMs));
        run.forEach(
                open.stream().filter(topic -> !StateTopics.contains(topic.name())).toList(),
                topic -> finish(topic, untilMs));
        return untilMs;
    }

    private void write(RestorePlan plan, List<RestoredTopic> topics) {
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
                throw new BackupException(
                        "A client has created or deleted topic %s. Stop the clients, delete that topic, and run the command again.",
                        topic.name());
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
            throw new BackupException(
                    "Topic %s was deleted during the restore. Run the command again.",
                    copy.target().topic());
        }
        if (copy.target().topic().equals(StateTopics.SCHEMAS)) {
            logs.restore(
                    copy.target(), SchemaIdMargin.after(copy.source(), repository, run.nowMs()));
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
        administration.createTopic(
                QueueStateTopic.NAME,
                Administration.DEFAULT,
                Administration.DEFAULT,
                Map.of(),
                false);
        TopicImage stateTopic =
                Objects.requireNonNull(router.metadata().image().topic(QueueStateTopic.NAME));
        run.forEach(
                queues,
                queue -> {
                    TopicImage topic = Objects.requireNonNull(targets.get(queue.topicId()));
                    boolean isWholeTopic = queue.partition() == QueueKey.WHOLE_TOPIC;
                    administration.storeQueueState(
                            stateTopic,
                            new QueueKey(queue.group(), topic.id(), queue.partition()),
                            isWholeTopic ? queue.state() : Positions.withoutEpochs(queue.state()));
                    if (isWholeTopic) {
                        administration.registerQueue(queue.group(), topic.name());
                    }
                    run.progress().advance(1, 0);
                });
    }

    private void finish(RestoredTopic topic, long retentionResumesMs) {
        Map<String, String> pause =
                topic.isExpiring()
                        ? Map.of(
                                BackupConfigs.RETENTION_PAUSED_UNTIL_MS,
                                Long.toString(retentionResumesMs))
                        : Map.of();
        administration.configure(
                ConfigResource.topic(topic.name()), pause, Set.of(BackupConfigs.IN_PROGRESS));
        run.progress().advance(1, 0);
    }
}

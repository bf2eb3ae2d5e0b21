package io.taffrail.copy.backup;

import io.taffrail.copy.Names;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The unfinished topics that a command would continue. Pure. */
record InterruptedRestore(MetadataImage image, Map<String, RestoreMark> topics) {

    static InterruptedRestore find(MetadataImage image, RestoreOptions given) {
        Map<String, RestoreMark> topics = new TreeMap<>();
        for (TopicImage topic : image.topics()) {
            String name = topic.name();
            RestoreMark mark =
                    Selection.isRestoring(image, topic) ? RestoreMark.read(image, name) : null;
            if (mark != null
                    && isOfWholeCluster(image, name) == given.isWholeCluster()
                    && given.includes(mark.topic())
                    && name.equals(given.nameOf(mark.topic()))) {
                topics.put(name, mark);
            }
        }
        return new InterruptedRestore(image, topics);
    }

    /** The backups of all unfinished topics, whose restores may also be running. */
    static Set<String> backupsInUse(MetadataImage image) {
        return image.topics().stream()
                .filter(topic -> Selection.isRestoring(image, topic))
                .flatMap(topic -> Stream.ofNullable(RestoreMark.read(image, topic.name())))
                .map(RestoreMark::backupId)
                .collect(Collectors.toSet());
    }

    static boolean isOfWholeCluster(MetadataImage image, String topic) {
        return image.configs(ConfigResource.topic(topic))
                .containsKey(BackupConfigs.ORIGINAL_TOPIC_ID);
    }

    /** The arguments that continue the restore of an unfinished topic. */
    static String arguments(MetadataImage image, String name) {
        RestoreMark mark = RestoreMark.read(image, name);
        if (mark == null) {
            return "ID";
        }
        return mark.backupId()
                + (isOfWholeCluster(image, name)
                        ? ""
                        : " --topic " + Companion.ownerOf(mark.topic()))
                + (mark.topic().equals(name) ? "" : " --as " + Companion.ownerOf(name));
    }

    /** How to start again instead. */
    static String remedy(Collection<String> unfinished) {
        return unfinished.stream().anyMatch(StateTopics::contains)
                ? "restore into a new cluster"
                : "delete them";
    }

    Optional<String> backupId() {
        return topics.values().stream().map(RestoreMark::backupId).findFirst();
    }

    RestoreOptions complete(RestoreOptions given, Manifest backup) {
        RestoreOptions options = given;
        for (var each : topics.entrySet()) {
            if (each.getValue().backupId().equals(backup.id())) {
                requireReplicas(each.getKey(), given.replicas());
                options = each.getValue().complete(options);
            }
        }
        // An excluded topic of the cluster may have been deleted since.
        Set<String> excluded = new HashSet<>(options.excluded());
        excluded.removeIf(name ->
                !given.excluded().contains(name)
                        && image.topic(name) == null
                        && backup.topics().stream().noneMatch(topic -> topic.name().equals(name)));
        return new RestoreOptions(
                options.topic(),
                options.newName(),
                excluded,
                options.replicas(),
                options.withGroups(),
                options.retentionPauseMs());
    }

    private void requireReplicas(String name, int given) {
        int actual =
                Objects.requireNonNull(image.topic(name))
                        .partitions()
                        .getFirst()
                        .targetReplicas()
                        .size();
        if (given != 0 && given != actual) {
            throw new CopyException(
                    "An interrupted restore has created the topics %s, and %s has the replication factor %d, not %d. Leave out --replication-factor, or %s.",
                    Names.listed(topics.keySet()), name, actual, given, remedy(topics.keySet()));
        }
    }
}

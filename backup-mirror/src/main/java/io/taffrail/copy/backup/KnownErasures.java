package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.backup.Repository.Entry;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** The erasures that a cluster or later backups show, and the backups that predate them. */
public final class KnownErasures {

    /** The latest sequence of each topic, under its own id and under that of its original. */
    private final Map<String, Map<UUID, Long>> sequences = new HashMap<>();

    /**
     * @param erasedTopics those of which the backup can have records that were erased later
     */
    public record Listed(Entry entry, List<String> erasedTopics) {}

    /** The backups of a target, newest first, because each reveals erasures to the older ones. */
    public static Stream<Listed> list(Repository repository) {
        var known = new KnownErasures();
        return repository.entries(repository.index().reversed()).map(known::take);
    }

    private Listed take(Entry entry) {
        add(entry);
        return new Listed(
                entry,
                entry.manifest() instanceof Manifest backup
                        ? erasedSince(backup.startedMs(), backup.topics())
                        : List.of());
    }

    void add(Entry entry) {
        if (entry.manifest() instanceof Manifest backup) {
            backup.topics().forEach(each -> add(each.id(), originOf(each), each.erasedSequence()));
        }
    }

    /** Includes the erasures in progress, and those of deleted topics. */
    static KnownErasures of(MetadataImage image) {
        var known = new KnownErasures();
        for (TopicImage topic : image.topics()) {
            known.add(image, topic.id(), image.erasures().forgottenSequence(topic.id()));
        }
        for (Erasure erasure : image.erasures().all()) {
            for (ErasedTopic topic : erasure.request().topics()) {
                known.add(image, topic.topicId(), erasure.sequence());
            }
        }
        return known;
    }

    private void add(MetadataImage image, UUID id, long sequence) {
        String origin =
                image.topic(id) instanceof TopicImage topic
                        ? BackupConfigs.idempotencyScope(image, topic)
                        : id.toString();
        add(id, origin, sequence);
    }

    private void add(UUID id, String origin, long sequence) {
        if (sequence > 0) {
            for (String key : List.of(id.toString(), origin)) {
                sequences.computeIfAbsent(key, _ -> new HashMap<>()).merge(id, sequence, Math::max);
            }
        }
    }

    /** The sorted names of those of a backup's topics that can have erased records. */
    List<String> erasedSince(long startedMs, List<Topic> topics) {
        return topics.stream()
                .filter(topic -> isErasedSince(startedMs, topic))
                .map(Topic::name)
                .sorted()
                .toList();
    }

    /** A restored or mirrored copy has sequences of its own, which compare only as times. */
    private boolean isErasedSince(long startedMs, Topic topic) {
        return Stream.of(topic.id().toString(), originOf(topic))
                .flatMap(key -> sequences.getOrDefault(key, Map.of()).entrySet().stream())
                .anyMatch(each ->
                        each.getValue()
                                > (each.getKey().equals(topic.id())
                                        ? topic.erasedSequence()
                                        : startedMs));
    }

    private static String originOf(Topic topic) {
        return topic.settings()
                .getOrDefault(BackupConfigs.ORIGINAL_TOPIC_ID, topic.id().toString());
    }
}

package io.taffrail.kernel.metadata;

import io.taffrail.kernel.fault.Invariant;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureEvent;
import io.taffrail.kernel.metadata.MetadataEvent.LossChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionsAdded;
import io.taffrail.kernel.metadata.MetadataEvent.TierChanged;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataEvent.TopicEvent;
import io.taffrail.kernel.metadata.RecoveryImage.Key;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/** The topics of a {@link MetadataImage}, indexed by name, ID and collision key. */
final class TopicsImage {

    static final TopicsImage EMPTY =
            new TopicsImage(
                    TreePMap.empty(),
                    HashTreePMap.empty(),
                    HashTreePMap.empty(),
                    0,
                    TreePMap.empty(),
                    TreePMap.empty(),
                    ErasuresImage.EMPTY);

    private final TreePMap<String, TopicImage> topics;
    private final PMap<UUID, String> namesById;
    // Lets topic creation check for collisions without scanning all topics.
    private final PMap<String, String> namesByCollisionKey;
    private final long partitionCount;
    private final TreePMap<Key, TierImage> tiers;
    private final TreePMap<Loss.Key, LossReport> losses;
    private final ErasuresImage erasures;

    private TopicsImage(
            TreePMap<String, TopicImage> topics,
            PMap<UUID, String> namesById,
            PMap<String, String> namesByCollisionKey,
            long partitionCount,
            TreePMap<Key, TierImage> tiers,
            TreePMap<Loss.Key, LossReport> losses,
            ErasuresImage erasures) {
        this.topics = topics;
        this.namesById = namesById;
        this.namesByCollisionKey = namesByCollisionKey;
        this.partitionCount = partitionCount;
        this.tiers = tiers;
        this.losses = losses;
        this.erasures = erasures;
    }

    @Nullable TopicImage topic(String name) {
        return topics.get(name);
    }

    @Nullable TopicImage topic(UUID id) {
        String name = namesById.get(id);
        return name == null ? null : topics.get(name);
    }

    void forEachDifference(TopicsImage other, Consumer<String> name) {
        MapDifference.forEach(topics, other.topics, name);
    }

    TreePMap<Key, TierImage> tiers() {
        return tiers;
    }

    Map<Loss.Key, LossReport> losses() {
        return losses;
    }

    ErasuresImage erasures() {
        return erasures;
    }

    long partitionCount() {
        return partitionCount;
    }

    Collection<TopicImage> all() {
        return topics.values();
    }

    /**
     * Whether no topic was created or deleted between the two images, one of which evolved from the
     * other.
     */
    boolean hasSameNames(TopicsImage other) {
        return namesById == other.namesById;
    }

    @Nullable String colliding(String name) {
        return namesByCollisionKey.get(TopicNames.collisionKey(name));
    }

    TopicsImage evolve(TopicEvent event) {
        return switch (event) {
            case TopicCreated created -> plus(created.topic());
            case TopicDeleted deleted -> minus(existing(deleted.topicId()));
            case PartitionsAdded added ->
                    replace(existing(added.topicId()).plus(added.partitions()));
            case PartitionChanged changed ->
                    replace(existing(changed.topicId()).with(changed.partition()));
            case TierChanged changed -> with(changed);
            case LossChanged changed -> with(changed);
            case ErasureEvent change ->
                    new TopicsImage(
                            topics,
                            namesById,
                            namesByCollisionKey,
                            partitionCount,
                            tiers,
                            losses,
                            erasures.evolve(change));
        };
    }

    TopicImage existing(UUID id) {
        TopicImage topic = topic(id);
        Invariant.check(topic != null, "an event refers to unknown topic %s", id);
        return Objects.requireNonNull(topic);
    }

    private TopicsImage plus(TopicImage topic) {
        return new TopicsImage(
                topics.plus(topic.name(), topic),
                namesById.plus(topic.id(), topic.name()),
                namesByCollisionKey.plus(TopicNames.collisionKey(topic.name()), topic.name()),
                partitionCount + topic.partitions().size(),
                tiers,
                losses,
                erasures);
    }

    private TopicsImage replace(TopicImage topic) {
        int added = topic.partitions().size() - existing(topic.id()).partitions().size();
        return new TopicsImage(
                topics.plus(topic.name(), topic),
                namesById,
                namesByCollisionKey,
                partitionCount + added,
                tiers,
                losses,
                erasures);
    }

    private TopicsImage minus(TopicImage topic) {
        return new TopicsImage(
                topics.minus(topic.name()),
                namesById.minus(topic.id()),
                namesByCollisionKey.minus(TopicNames.collisionKey(topic.name())),
                partitionCount - topic.partitions().size(),
                tiers.minusAll(
                        tiers.subMap(new Key(topic.id(), 0), new Key(topic.id(), Integer.MAX_VALUE))
                                .keySet()),
                losses.minusAll(
                        losses.keySet().stream()
                                .filter(key -> key.topicId().equals(topic.id()))
                                .toList()),
                erasures.withoutTopic(topic.id()));
    }

    private TopicsImage with(TierChanged event) {
        var key = new Key(existing(event.topicId()).id(), event.partition());
        return new TopicsImage(
                topics,
                namesById,
                namesByCollisionKey,
                partitionCount,
                event.tier().equals(TierImage.NONE)
                        ? tiers.minus(key)
                        : tiers.plus(key, event.tier()),
                losses,
                erasures);
    }

    private TopicsImage with(LossChanged event) {
        return new TopicsImage(
                topics,
                namesById,
                namesByCollisionKey,
                partitionCount,
                tiers,
                event.report().equals(LossReport.NONE)
                        ? losses.minus(event.key())
                        : losses.plus(event.key(), event.report()),
                erasures);
    }
}

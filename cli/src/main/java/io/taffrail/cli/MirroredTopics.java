package io.taffrail.cli;

import io.taffrail.plan.MirroredChanges;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.PlannedPartition;
import java.util.Collection;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.jspecify.annotations.Nullable;

/** Rejects the changes that a mirror would undo, which the Kafka API accepts. */
final class MirroredTopics {

    private MirroredTopics() {}

    static boolean isMirrored(Admin admin, String topic) {
        return MirroredChanges.isMirrored(AdminView.topicSettings(admin, topic));
    }

    static boolean isMirrored(Config settings) {
        return settings.get(MirroredChanges.IN_PROGRESS) instanceof ConfigEntry entry
                && Boolean.parseBoolean(entry.value());
    }

    /**
     * @param value null to remove the topic's override
     */
    static void requireLasting(String topic, Config settings, String name, @Nullable String value) {
        ConfigEntry entry = settings.get(name);
        if (entry == null || !isMirrored(settings)) {
            return;
        }
        boolean isUnchanged =
                TopicEffects.isOverride(entry) ? entry.value().equals(value) : value == null;
        if (!isUnchanged && MirroredChanges.ofSetting(topic, name) instanceof PlanException why) {
            throw why;
        }
    }

    /**
     * @param partitions those whose committed offsets would change
     */
    static void requireLasting(
            Admin admin, ConsumerGroupDescription group, Collection<PlannedPartition> partitions) {
        copiedTopic(admin, group, partitions)
                .ifPresent(topic -> {
                    throw MirroredChanges.ofOffsets(group.groupId(), topic, "--force");
                });
    }

    /** A topic of these partitions in which a mirror may maintain the group's offsets. */
    static Optional<String> copiedTopic(
            Admin admin, ConsumerGroupDescription group, Collection<PlannedPartition> partitions) {
        return partitions.stream()
                .map(PlannedPartition::topic)
                .distinct()
                .filter(topic -> group.isSimpleConsumerGroup() && isMirrored(admin, topic))
                .findFirst();
    }
}

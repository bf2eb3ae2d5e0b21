package io.taffrail.cli;

import io.taffrail.cli.command.Futures;
import io.taffrail.plan.Effect;
import io.taffrail.plan.Partition;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.TopicConfig;
import org.jspecify.annotations.Nullable;

/** What a dry run says about the records and readers of a topic. */
record TopicEffects(Admin admin, TopicDescription topic) {

    List<Effect> ofDeletion() {
        List<Effect> effects =
                new ArrayList<>(List.of(Effect.ofTopicDeletion(topic.name(), records(null))));
        effects.addAll(readers());
        return effects;
    }

    /**
     * @param setting described with its synonyms
     * @param value null to remove the topic's override
     */
    List<Effect> ofSetting(ConfigEntry setting, @Nullable String value, long nowMs) {
        String name = setting.name();
        String before = Objects.requireNonNullElse(setting.value(), "").strip();
        String after = (value == null ? inherited(setting) : value).strip();
        List<Effect> effects = new ArrayList<>(Effect.ofSetting(name, "", before, after));
        if (Effect.mayDeleteRecords(name, before, after)) {
            if (name.equals(TopicConfig.RETENTION_MS_CONFIG)) {
                effects.add(
                        Effect.ofExpiry(
                                topic.name(), records(Math.max(0, nowMs - Long.parseLong(after)))));
            }
            effects.addAll(readers());
        }
        return effects;
    }

    private static String inherited(ConfigEntry setting) {
        return setting.synonyms().stream()
                .filter(each ->
                        each.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG
                                && each.value() != null)
                .findFirst()
                .map(TopicEffects::inTopicUnit)
                .orElse("");
    }

    /** Kafka reports each synonym in its own unit. */
    private static String inTopicUnit(ConfigEntry.ConfigSynonym synonym) {
        String name = synonym.name();
        long factor = name.endsWith(".hours") ? 3_600_000 : name.endsWith(".minutes") ? 60_000 : 1;
        return factor == 1 || synonym.value().startsWith("-")
                ? synonym.value()
                : new BigInteger(synonym.value().strip())
                        .multiply(BigInteger.valueOf(factor))
                        .toString();
    }

    /**
     * @param beforeMs null for all records
     */
    private List<@Nullable Long> records(@Nullable Long beforeMs) {
        List<Partition> online =
                topic.partitions().stream()
                        .filter(each -> each.leader() != null && !each.leader().isEmpty())
                        .map(each -> new Partition(topic.name(), each.partition()))
                        .toList();
        var view = new AdminView(admin, false);
        Map<Partition, Long> starts = view.startOffsets(online);
        Map<Partition, Long> ends =
                beforeMs == null ? view.endOffsets(online) : view.offsetsAt(online, beforeMs);
        List<@Nullable Long> counts = new ArrayList<>();
        for (int number = 0; number < topic.partitions().size(); number++) {
            Long start = starts.get(new Partition(topic.name(), number));
            Long end = ends.get(new Partition(topic.name(), number));
            counts.add(
                    start == null || end == null ? null : Long.valueOf(Math.max(0, end - start)));
        }
        return counts;
    }

    List<Effect> readers() {
        Set<String> groups = new TreeSet<>();
        Set<String> queues = new TreeSet<>();
        Set<String> webhooks = new TreeSet<>();
        String prefix = "webhook:" + topic.name() + ":";
        try {
            for (GroupListing group : Futures.get(admin.listGroups().all())) {
                String id = group.groupId();
                boolean isQueue = group.type().orElse(null) == GroupType.SHARE;
                if (id.startsWith(prefix)) {
                    webhooks.add(id.substring(prefix.length()));
                } else if (partitions(id, isQueue).stream()
                        .anyMatch(each -> each.topic().equals(topic.name()))) {
                    (isQueue ? queues : groups).add(id);
                }
            }
        } catch (KafkaException e) {
            return List.of(Effect.note("The affected readers are unknown: " + e.getMessage()));
        }
        List<Effect> effects =
                new ArrayList<>(Effect.ofReaders("consumer group", List.copyOf(groups)));
        effects.addAll(Effect.ofReaders("queue", List.copyOf(queues)));
        effects.addAll(Effect.ofReaders("webhook", List.copyOf(webhooks)));
        return effects;
    }

    private Set<TopicPartition> partitions(String group, boolean isQueue) {
        return isQueue
                ? Futures.get(
                                admin.listShareGroupOffsets(
                                                Map.of(group, new ListShareGroupOffsetsSpec()))
                                        .partitionsToOffsetInfo(group))
                        .keySet()
                : Futures.get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
                        .keySet();
    }
}

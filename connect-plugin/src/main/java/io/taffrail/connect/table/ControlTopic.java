package io.taffrail.connect.table;

import io.taffrail.connect.worker.Unavailable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Iceberg's tasks announce their files in a control topic, and advance their offsets with that. A
 * coordinator without a committed position starts at the end, so a crash before its first commit
 * would lose those files.
 */
public final class ControlTopic {

    /** Announcements must outlast any outage, so only their size is limited. */
    private static final Map<String, String> RETENTION =
            Map.of(
                    "cleanup.policy",
                    "delete",
                    "retention.ms",
                    "-1",
                    "retention.bytes",
                    "" + (256 << 20),
                    "segment.bytes",
                    "" + (64 << 20));

    private ControlTopic() {}

    /** Creates the topic, and gives a coordinator that has no position the start of it. */
    public static void prepare(Map<String, Object> client, Map<String, String> connector) {
        String topic = connector.getOrDefault("iceberg.control.topic", "control-iceberg");
        String group =
                connector.getOrDefault(
                                "iceberg.connect.group-id", "connect-" + connector.get("name"))
                        + "-coord";
        try (Admin admin = Admin.create(client)) {
            Map<TopicPartition, OffsetAndMetadata> known =
                    admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get();
            if (known.keySet().stream().anyMatch(each -> each.topic().equals(topic))) {
                return;
            }
            admin.alterConsumerGroupOffsets(group, starts(admin, topic)).all().get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Unavailable("Interrupted while preparing " + topic, e);
        } catch (ExecutionException e) {
            throw new Unavailable("Cannot prepare the topic " + topic, e);
        }
    }

    private static Map<TopicPartition, OffsetAndMetadata> starts(Admin admin, String topic)
            throws InterruptedException, ExecutionException {
        if (!admin.listTopics().names().get().contains(topic)) {
            admin.createTopics(
                            List.of(
                                    new NewTopic(topic, Optional.of(1), Optional.empty())
                                            .configs(RETENTION)))
                    .all()
                    .get();
            return Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0));
        }
        Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
        admin.describeTopics(List.of(topic))
                .allTopicNames()
                .get()
                .values()
                .forEach(found ->
                        found.partitions()
                                .forEach(each ->
                                        earliest.put(
                                                new TopicPartition(topic, each.partition()),
                                                OffsetSpec.earliest())));
        Map<TopicPartition, OffsetAndMetadata> starts = new HashMap<>();
        admin.listOffsets(earliest)
                .all()
                .get()
                .forEach((partition, start) ->
                        starts.put(partition, new OffsetAndMetadata(start.offset())));
        return starts;
    }
}

package io.taffrail.gateway.admin;

import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.plan.Effect;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names what an erasure does not reach, as far as the cluster knows it. */
final class RemainingCopies {
    private RemainingCopies() {}

    /** One sentence or two for each kind of copy. */
    static List<String> of(Cluster cluster, List<String> topics) {
        MetadataImage image = cluster.image();
        List<String> copies = new ArrayList<>();
        for (String topic : topics) {
            TopicUse.Readers readers = cluster.use().readers(cluster, topic);
            addReaders(copies, "consumer groups and sinks", topic, readers.groups());
            addReaders(copies, "queues", topic, readers.queues());
            addReaders(copies, "webhooks", topic, readers.webhooks());
            deadLetterTopics(cluster, topic, readers)
                    .filter(each -> !topics.contains(each))
                    .forEach(each ->
                            copies.add(
                                    "Topic %s can have copies of the records of %s as dead letters. Add it to the erasure."
                                            .formatted(each, topic)));
            if (image.configs(ConfigResource.topic(topic)).containsKey(MirrorConfigs.SOURCE)) {
                copies.add(
                        "Topic %s was mirrored from another cluster. Erase the keys there too."
                                .formatted(topic));
            }
        }
        if (!cluster.caller().now().isUnlimited()) {
            copies.add(Effect.HIDDEN_READERS.text());
        }
        long lastMs = BackupConfigs.lastMs(image);
        if (lastMs > 0) {
            copies.add(
                    "Backups from before the erasure keep the records, so repeat it after a restore. The last backup began at %s."
                            .formatted(Instant.ofEpochSecond(lastMs / 1_000)));
        }
        // A mirror is a client, so its source does not know it.
        copies.add("A standby, if there is one, follows if its mirror runs within seven days.");
        return copies;
    }

    private static void addReaders(
            List<String> copies, String kind, String topic, @Nullable List<String> names) {
        if (names == null) {
            copies.add(
                    "The %s of %s are unknown, because a coordinator is not responding."
                            .formatted(kind, topic));
        } else if (!names.isEmpty()) {
            copies.add(
                    "These %s read %s, and can have stored the records elsewhere: %s."
                            .formatted(kind, topic, String.join(", ", names)));
        }
    }

    /** Only a topic that was chosen for a queue can have copies, even if it gets none now. */
    private static Stream<String> deadLetterTopics(
            Cluster cluster, String topic, TopicUse.Readers readers) {
        MetadataImage image = cluster.image();
        Access access = cluster.caller().now();
        return Stream.concat(
                        Stream.ofNullable(readers.queues()).flatMap(List::stream),
                        image.access().webhooks().keySet().stream()
                                .filter(id -> id.topic().equals(topic))
                                .map(Webhook.Id::group))
                .map(group -> image.configs(ConfigResource.group(group)))
                .filter(settings -> settings.containsKey(ShareConfigs.DEAD_LETTER_COPY))
                .map(settings -> settings.getOrDefault(ShareConfigs.DEAD_LETTER_TOPIC, "").strip())
                .filter(name -> image.topic(name) != null)
                .filter(name -> access.allows(Operation.DESCRIBE, ResourceKind.TOPIC, name))
                .distinct()
                .sorted();
    }
}

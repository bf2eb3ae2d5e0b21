package io.taffrail.copy.mirror;

import io.taffrail.copy.Names;
import io.taffrail.copy.kafka.Leader;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.kafka.TopicChanges;
import io.taffrail.copy.kafka.TopicChanges.Change;
import io.taffrail.copy.run.CopyException;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The irreversible step of a promotion, after which leaders accept producers and reject mirrors.
 */
final class Fence {

    private static final int TIMEOUT_MS = 1_000;

    private final Router router;
    private final Notes notes;

    Fence(Router router, Notes notes) {
        this.router = router;
        this.notes = notes;
    }

    /** Fails if the target would reject the promotion, and changes nothing. */
    void check(List<MirroredTopic> topics) {
        promote(topics, Set.of(), true);
    }

    /**
     * @param statuses by topic id. A topic without one may lack any of its records
     */
    void promote(List<MirroredTopic> topics, Map<UUID, MirrorStatus> statuses) {
        MetadataImage image = router.image();
        Set<String> detached =
                topics.stream()
                        .filter(topic ->
                                KeyedRecords.isAttached(topic, image)
                                        && KeyedRecords.mayLackRecords(
                                                topic, statuses.get(topic.image().id())))
                        .map(MirroredTopic::name)
                        .collect(Collectors.toCollection(TreeSet::new));
        promote(topics, detached, false);
        if (!detached.isEmpty()) {
            notes.add(
                    "The source's idempotency keys do not apply to these topics, which may lack their records: %s. A repeated request can be written twice."
                            .formatted(Names.listed(detached)));
        }
    }

    private void promote(List<MirroredTopic> topics, Set<String> detached, boolean isDryRun) {
        if (PassiveMode.isOn(router.image())) {
            notes.add(
                    "The target is passive. To let it accept writes, run `taffrail cluster mode active` there.");
        }
        Map<String, String> rejected =
                router.retry(
                        "promote the topics",
                        () -> {
                            // The request names them, and a new copy may have taken a name.
                            MetadataImage image = router.refresh().image();
                            List<Change> changes = new ArrayList<>();
                            for (MirroredTopic topic : topics) {
                                if (image.topic(topic.image().id()) == null) {
                                    throw new CopyException(
                                            "Topic %s has been deleted in the target.",
                                            topic.name());
                                }
                                changes.add(promotionOf(topic, detached.contains(topic.name())));
                            }
                            return new TopicChanges(router).configure(changes, isDryRun);
                        });
        if (!rejected.isEmpty()) {
            throw new CopyException(
                    "These topics were not promoted: %s. %s",
                    Names.listed(rejected.keySet()), rejected.values().iterator().next());
        }
    }

    private static Change promotionOf(MirroredTopic topic, boolean detaches) {
        Map<String, String> settings = new TreeMap<>();
        settings.put(MirrorConfigs.IN_PROGRESS, MirrorConfigs.promotionOf(topic.image()));
        if (detaches) {
            settings.put(BackupConfigs.ORIGINAL_TOPIC_ID, topic.image().id().toString());
        }
        return new Change(topic.name(), settings, Set.of());
    }

    /**
     * Waits until the leaders know about the promotion, because a producer does not retry the
     * rejection of a mirrored topic.
     *
     * @return the ends of the partitions that are available
     */
    Map<PartitionRef, Long> await(List<MirroredTopic> topics) {

        Set<PartitionRef> waiting =
                topics.stream()
                        .flatMap(topic -> PartitionRef.allOf(topic.image()).stream())
                        .collect(Collectors.toCollection(LinkedHashSet::new));
        try {
            List<PartitionRef> all = List.copyOf(waiting);
            router.retry("confirm the promotion", () -> removeWritable(waiting));
            return new Logs(router).offsets(all, Logs.LATEST);
        } catch (CopyException e) {
            notes.add("The topics are promoted, but not all are available. " + e.getMessage());
            return Map.of();
        }
    }

    private boolean removeWritable(Set<PartitionRef> waiting) throws IOException {
        Map<NodeAddress, Map<PartitionRef, ByteBuffer>> byLeader = new LinkedHashMap<>();
        for (PartitionRef partition : waiting) {
            Leader leader = router.leaderOf(partition);
            if (leader != null) {
                byLeader.computeIfAbsent(leader.address(), _ -> new LinkedHashMap<>())
                        .put(partition, ByteBuffer.allocate(0));
            }
        }
        for (var leader : byLeader.entrySet()) {
            router.requests()
                    .restore(leader.getKey(), leader.getValue(), TIMEOUT_MS)
                    .forEach((partition, outcome) -> {
                        if (outcome.isWritableByProducers()) {
                            waiting.remove(partition);
                        }
                    });
        }
        if (!waiting.isEmpty()) {
            throw new IOException(waiting.iterator().next() + " does not accept producers yet");
        }
        return true;
    }
}

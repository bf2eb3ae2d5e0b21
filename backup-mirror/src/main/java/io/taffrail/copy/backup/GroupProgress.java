package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.GroupOffset;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.QueueState;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Positions;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The offsets of groups and the progress of queues. Their logs are read instead of the
 * coordinators, which omit groups while they change.
 */
final class GroupProgress {

    private final Logs logs;
    private final Run run;
    private final Map<PartitionRef, LogScan> scans = new HashMap<>();
    private final List<LatestValues<Positions.OffsetKey, Positions.Offset>> offsets =
            new ArrayList<>();
    private final List<LatestValues<QueueKey, byte[]>> queues = new ArrayList<>();

    GroupProgress(Logs logs, Run run) {
        this.logs = logs;
        this.run = run;
    }

    static boolean isStoredIn(String topic) {
        return topic.equals(CoordinatedTopics.CONSUMER_OFFSETS)
                || topic.equals(QueueStateTopic.NAME);
    }

    /** Continues the last scan of that partition. */
    LogScan.Result read(PartitionRef partition, long startOffset, long endOffset) {
        return scanOf(partition).read(startOffset, endOffset);
    }

    private synchronized LogScan scanOf(PartitionRef partition) {
        return scans.computeIfAbsent(
                partition,
                _ -> new LogScan(logs, run, partition, Partition.EMPTY, newSink(partition)));
    }

    private LogScan.Sink newSink(PartitionRef partition) {
        if (partition.topic().equals(QueueStateTopic.NAME)) {
            queues.add(new LatestValues<>(Positions::queueKey, Positions::queueState));
            return queues.getLast();
        }
        offsets.add(new LatestValues<>(Positions::offsetKey, Positions::offset));
        return offsets.getLast();
    }

    /** An offset belongs to the topic that had its name when the offsets were read. */
    synchronized List<GroupOffset> offsets(MetadataImage before, Map<UUID, TopicImage> topics) {
        List<GroupOffset> kept = new ArrayList<>();
        for (var log : offsets) {
            log.latest()
                    .forEach((key, value) -> {
                        TopicImage named = before.topic(key.topic());
                        TopicImage topic =
                                topics.get(
                                        value.topicId() != null || named == null
                                                ? value.topicId()
                                                : named.id());
                        if (topic != null && key.partition() < topic.partitions().size()) {
                            kept.add(
                                    new GroupOffset(
                                            key.group(),
                                            topic.id(),
                                            key.partition(),
                                            value.offset(),
                                            value.metadata()));
                        }
                    });
        }
        return kept;
    }

    synchronized List<QueueState> queues(Map<UUID, TopicImage> topics) {
        return queues.stream()
                .flatMap(log -> log.latest().entrySet().stream())
                .filter(each -> topics.containsKey(each.getKey().topicId()))
                .map(each ->
                        new QueueState(
                                each.getKey().group(),
                                each.getKey().topicId(),
                                each.getKey().partition(),
                                each.getValue()))
                .toList();
    }
}

package io.taffrail.copy.backup;

import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.QueueKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Follows the progress of a cluster's queues for a mirror, as a backup reads it. Used by one
 * thread.
 */
public final class StoredQueues {

    private final Logs logs;
    private final GroupProgress progress;
    private final Map<Integer, Long> readEnds = new HashMap<>();

    /**
     * @param version the offset up to which its log was read
     */
    @SuppressWarnings("ArrayRecordComponent")
    public record State(QueueKey key, byte[] bytes, long version) {}

    public StoredQueues(Router router, Run run) {
        this.logs = new Logs(router);
        this.progress = new GroupProgress(logs, run);
    }

    /**
     * Includes every change that was confirmed before the call, and reads only what is new.
     *
     * @param topics those whose queues are wanted, by id
     */
    public List<State> read(TopicImage stateTopic, Map<UUID, TopicImage> topics) {
        logs.offsets(PartitionRef.allOf(stateTopic), Logs.LATEST)
                .forEach((partition, end) -> {
                    if (end != readEnd(partition.number())) {
                        readEnds.put(
                                partition.number(), progress.read(partition, 0, end).endOffset());
                    }
                });
        List<State> states = new ArrayList<>();
        for (Manifest.QueueState each : progress.queues(topics)) {
            var key = new QueueKey(each.group(), each.topicId(), each.partition());
            states.add(
                    new State(
                            key,
                            each.state(),
                            readEnd(key.statePartition(stateTopic.partitions().size()))));
        }
        return states;
    }

    private long readEnd(int partition) {
        return readEnds.getOrDefault(partition, 0L);
    }
}

package io.taffrail.simulation.backup;

import io.taffrail.copy.kafka.Administration;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.Router;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.ErasedTopic.End;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasureProgress;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** An operator's erasure of one key from one topic. */
public record KeyErasure(ErasureRequest request, String key) {

    /** Reads the topic's ends. */
    public static KeyErasure of(Router router, TopicImage topic, String key, UUID id) {
        List<End> ends = new ArrayList<>();
        for (PartitionRef partition : PartitionRef.allOf(topic)) {
            Fetched fetched = new Logs(router).fetch(partition, 0, -1, 0);
            ends.add(new End(fetched.highWatermark(), fetched.leaderEpoch()));
        }
        var keys = KeyDigests.of(List.of(key.getBytes(StandardCharsets.UTF_8)));
        var erased = new ErasedTopic(topic.id(), topic.name(), keys, ends);
        return new KeyErasure(new ErasureRequest(id, "User:operator", 1, List.of(erased)), key);
    }

    public void start(Router router) {
        var erasure = new Erasure(0, 0, request, new ErasureProgress(List.of(), 0, 0));
        new Administration(router).importMetadata(List.of(new ErasureRecorded(erasure)));
    }

    public boolean isHidden(MetadataImage image) {
        return image.erasures().find(request.id()) instanceof Erasure erasure
                && erasure.progress().isHidden();
    }

    boolean covers(PartitionRef partition, String recordKey, long offset) {
        return key.equals(recordKey)
                && request.topic(partition.topicId()) instanceof ErasedTopic topic
                && offset < topic.end(partition.number()).offset();
    }
}

package io.taffrail.broker.partition;

import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.Erasure;
import io.taffrail.kernel.metadata.ErasuresImage;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;

/** Sorts the metadata's erasures by topic. Owned by the thread that applies images. */
final class ErasuresByTopic {

    private ErasuresImage source = MetadataImage.EMPTY.erasures();
    private Map<UUID, TopicErasures> byTopic = Map.of();

    TopicErasures of(UUID topicId) {
        return byTopic.getOrDefault(topicId, TopicErasures.NONE);
    }

    /** Returns the names of the topics whose erasures have changed. */
    Set<String> follow(MetadataImage image) {
        if (image.erasures() == source) {
            return Set.of();
        }
        source = image.erasures();
        var parts = new HashMap<UUID, NavigableMap<Long, ErasedTopic>>();
        byTopic.keySet().forEach(id -> parts.put(id, new TreeMap<>()));
        for (Erasure erasure : source.all()) {
            for (ErasedTopic topic : erasure.request().topics()) {
                parts.computeIfAbsent(topic.topicId(), _ -> new TreeMap<>())
                        .put(erasure.sequence(), topic);
            }
        }
        var next = new HashMap<UUID, TopicErasures>();
        var changed = new TreeSet<String>();
        parts.forEach((id, bySequence) -> {
            if (image.topic(id) instanceof TopicImage topic) {
                var now =
                        new TopicErasures(
                                bySequence, source.hiddenSequence(id), ScheduleTopics.is(topic));
                boolean isSame = now.equals(of(id));
                if (!isSame) {
                    changed.add(topic.name());
                }
                if (!bySequence.isEmpty()) {
                    // The earlier instance has merged its keys already.
                    next.put(id, isSame ? of(id) : now);
                }
            }
        });
        byTopic = next;
        return changed;
    }
}

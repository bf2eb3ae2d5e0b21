package io.taffrail.copy.mirror;

import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.kafka.PublicCluster.Layout;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.runtime.Moment;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * How far the records are copied, which no copied position may exceed. Positions refer to topics by
 * name, so it has only those that the source has not recreated, and that the target has not
 * promoted or recreated. Used by one thread.
 */
final class CopiedEnds {

    private final Map<Key, PartitionCopies.View> current = new HashMap<>();
    private final Set<Key> stopped = new HashSet<>();
    private long copiedUpToMs;

    private record Key(String topic, int partition) {
        static Key of(PartitionCopies.View view) {
            return new Key(view.target().topic(), view.target().number());
        }
    }

    /**
     * @param readMs a time before the positions were read
     */
    CopiedEnds(Clusters clusters, List<PartitionCopies.View> views, long readMs)
            throws IOException {
        copiedUpToMs = readMs;
        currentOf(clusters, views).forEach(each -> current.put(Key.of(each), each));
        views.stream().filter(PartitionCopies.View::isStopped).map(Key::of).forEach(stopped::add);
    }

    static List<PartitionCopies.View> currentOf(Clusters clusters, List<PartitionCopies.View> views)
            throws IOException {
        Layout source = clusters.source().refresh();
        Set<UUID> mirrored =
                MirroredTopic.allIn(clusters.router().refresh()).stream()
                        .filter(topic -> !topic.isPromoted() && topic.in(source) != null)
                        .map(topic -> topic.image().id())
                        .collect(Collectors.toSet());
        return views.stream()
                .filter(each ->
                        !each.isStopped()
                                && each.offset() >= 0
                                && mirrored.contains(each.target().topicId()))
                .toList();
    }

    /** The end of the copy, for a position at that offset. Null if no position may be written. */
    @Nullable Long endFor(String topic, int partition, long offset) {
        var key = new Key(topic, partition);
        PartitionCopies.View view = current.get(key);
        if (view == null ? !stopped.contains(key) : offset > view.offset()) {
            Moment reached = view == null ? null : view.reached();
            copiedUpToMs =
                    Math.min(
                            copiedUpToMs,
                            reached == null ? MirrorStatus.UNKNOWN : reached.wallMs());
        }
        return view == null ? null : Long.valueOf(view.offset());
    }

    /** Whether positions may be written in the partition. */
    boolean has(String topic, int partition) {
        return current.containsKey(new Key(topic, partition));
    }

    /** The log start offset of the copy, or 0 if it is not known. */
    long startOf(String topic, int partition) {
        PartitionCopies.View view = current.get(new Key(topic, partition));
        return view == null ? 0 : Math.max(0, view.targetStart());
    }

    /** The target's id of the topic; null if no position may be written in any partition. */
    @Nullable UUID topicId(String topic) {
        return current.values().stream()
                .map(PartitionCopies.View::target)
                .filter(each -> each.topic().equals(topic))
                .map(PartitionRef::topicId)
                .findFirst()
                .orElse(null);
    }

    /** The time as of which the positions that were passed to {@link #endFor} are copied. */
    long copiedUpToMs() {
        return copiedUpToMs;
    }
}

package io.taffrail.kernel.metadata;

import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What an erasure removes.
 *
 * @param id chosen by the sender, so that it can retry
 * @param principal the user who requested it
 * @param keyCount the number of keys that the user named; each can have several encodings
 */
public record ErasureRequest(UUID id, String principal, int keyCount, List<ErasedTopic> topics) {

    /** The encodings and partitions of all topics together, which one command must hold. */
    public static final int ENTRIES_MAX = 100_000;

    public ErasureRequest {
        topics = List.copyOf(topics);
    }

    public @Nullable ErasedTopic topic(UUID topicId) {
        return topics.stream()
                .filter(each -> each.topicId().equals(topicId))
                .findFirst()
                .orElse(null);
    }

    /** What counts against {@link #ENTRIES_MAX}. */
    public int entryCount() {
        return topics.stream().mapToInt(each -> each.keys().size() + each.ends().size()).sum();
    }

    public void write(FieldWriter out) {
        out.uuid(id);
        out.text(principal);
        out.number(keyCount);
        out.list(topics, topic -> topic.write(out));
    }

    public static ErasureRequest read(FieldReader in) {
        return new ErasureRequest(
                in.uuid(), in.text(), in.integer(), in.list(() -> ErasedTopic.read(in)));
    }
}

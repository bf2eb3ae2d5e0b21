package io.taffrail.kernel.metadata;

import io.taffrail.kernel.metadata.MetadataEvent.ErasureEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureForgotten;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureProgressed;
import io.taffrail.kernel.metadata.MetadataEvent.ErasureRecorded;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/** The erasures of a {@link MetadataImage}. Successive images share an unchanged instance. */
public final class ErasuresImage {

    static final ErasuresImage EMPTY =
            new ErasuresImage(TreePMap.empty(), TreePMap.empty(), TreePMap.empty());

    private final TreePMap<Long, Erasure> erasures;
    private final TreePMap<UUID, Long> forgotten;

    /** Derived from the other two, for readers that consult it on every request. */
    private final TreePMap<UUID, Long> hidden;

    private ErasuresImage(
            TreePMap<Long, Erasure> erasures,
            TreePMap<UUID, Long> forgotten,
            TreePMap<UUID, Long> hidden) {
        this.erasures = erasures;
        this.forgotten = forgotten;
        this.hidden = hidden;
    }

    /** Those in progress and those that have completed recently, oldest first. */
    public Collection<Erasure> all() {
        return erasures.values();
    }

    public @Nullable Erasure find(UUID id) {
        return all().stream()
                .filter(each -> each.request().id().equals(id))
                .findFirst()
                .orElse(null);
    }

    public @Nullable Erasure find(long sequence) {
        return erasures.get(sequence);
    }

    /** Those of {@link #all} that include the topic. */
    public List<Erasure> of(UUID topicId) {
        return all().stream().filter(each -> each.request().topic(topicId) != null).toList();
    }

    /** The sequence of the topic's latest erasure that is no longer in {@link #all}, or 0. */
    public long forgottenSequence(UUID topicId) {
        return forgotten.getOrDefault(topicId, 0L);
    }

    /**
     * No read returns the records of the topic's erasures up to this sequence; 0 if it has had
     * none. A copy of the topic that was read before this value changed can have erased records.
     */
    public long hiddenSequence(UUID topicId) {
        return hidden.getOrDefault(topicId, 0L);
    }

    /** Reports the topics whose {@link #hiddenSequence} differs between the images. */
    public void forEachHiddenDifference(ErasuresImage other, Consumer<UUID> topicId) {
        MapDifference.forEach(hidden, other.hidden, topicId);
    }

    /** The highest sequence that any topic remembers. */
    public long lastSequence() {
        long last = erasures.isEmpty() ? 0 : erasures.lastKey();
        return forgotten.values().stream().reduce(last, Math::max);
    }

    ErasuresImage evolve(ErasureEvent event) {
        return switch (event) {
            case ErasureRecorded(Erasure erasure) -> with(erasure);
            case ErasureProgressed(long sequence, ErasureProgress progress) -> {
                Erasure before = Objects.requireNonNull(erasures.get(sequence));
                yield with(new Erasure(sequence, before.requestedMs(), before.request(), progress));
            }
            case ErasureForgotten(long sequence, List<UUID> topicIds) ->
                    new ErasuresImage(
                            erasures.minus(sequence),
                            raised(forgotten, topicIds, sequence),
                            raised(hidden, topicIds, sequence));
        };
    }

    private ErasuresImage with(Erasure erasure) {
        List<UUID> topicIds =
                erasure.request().topics().stream().map(ErasedTopic::topicId).toList();
        return new ErasuresImage(
                erasures.plus(erasure.sequence(), erasure),
                forgotten,
                erasure.progress().isHidden()
                        ? raised(hidden, topicIds, erasure.sequence())
                        : hidden);
    }

    private static TreePMap<UUID, Long> raised(
            TreePMap<UUID, Long> sequences, List<UUID> topicIds, long sequence) {
        TreePMap<UUID, Long> result = sequences;
        for (UUID id : topicIds) {
            result = result.getOrDefault(id, 0L) < sequence ? result.plus(id, sequence) : result;
        }
        return result;
    }

    /** An erasure in progress keeps the topic, whose logs may not have been deleted yet. */
    ErasuresImage withoutTopic(UUID topicId) {
        return hidden.containsKey(topicId)
                ? new ErasuresImage(erasures, forgotten.minus(topicId), hidden.minus(topicId))
                : this;
    }

    /** The events that build this image. */
    List<ErasureEvent> events() {
        var events = new ArrayList<ErasureEvent>();
        forgotten.forEach((id, last) -> events.add(new ErasureForgotten(last, List.of(id))));
        all().forEach(erasure -> events.add(new ErasureRecorded(erasure)));
        return events;
    }
}

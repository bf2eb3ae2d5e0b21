package io.taffrail.broker.storage;

import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.KeyDigests;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The erasures that the metadata has for one topic. Immutable and thread-safe. */
public final class TopicErasures {

    public static final TopicErasures NONE = new TopicErasures(new TreeMap<>(), 0, false);

    private final NavigableMap<Long, ErasedTopic> bySequence;
    private final long hiddenSequence;
    private final boolean isSchedule;

    /** Saves a search in each erasure for nearly every record. Built at the first use. */
    private volatile @Nullable KeyDigests allKeys;

    /**
     * @param hiddenSequence the records of the erasures up to it must not be served
     */
    public TopicErasures(
            NavigableMap<Long, ErasedTopic> bySequence, long hiddenSequence, boolean isSchedule) {
        this.bySequence = new TreeMap<>(bySequence);
        this.hiddenSequence = hiddenSequence;
        this.isSchedule = isSchedule;
    }

    /** 0 if there is none. */
    public long lastSequence() {
        return bySequence.isEmpty() ? 0 : bySequence.lastKey();
    }

    public long hiddenSequence() {
        return hiddenSequence;
    }

    public boolean isSchedule() {
        return isSchedule;
    }

    /** The highest end offset of the erasures after one sequence and up to another, or 0. */
    public long endOffset(int partition, long afterSequence, long toSequence) {
        return afterSequence >= toSequence
                ? 0
                : bySequence.subMap(afterSequence, false, toSequence, true).values().stream()
                        .mapToLong(each -> each.end(partition).offset())
                        .max()
                        .orElse(0);
    }

    public boolean erases(byte[] keyDigest, int partition, long offset, int leaderEpoch) {
        KeyDigests all = allKeys;
        if (all == null) {
            all = KeyDigests.union(bySequence.values().stream().map(ErasedTopic::keys).toList());
            allKeys = all;
        }
        return all.contains(keyDigest)
                && bySequence.values().stream()
                        .anyMatch(each ->
                                each.end(partition).covers(offset, leaderEpoch)
                                        && each.keys().contains(keyDigest));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof TopicErasures that
                && hiddenSequence == that.hiddenSequence
                && List.copyOf(bySequence.keySet()).equals(List.copyOf(that.bySequence.keySet()));
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hiddenSequence + lastSequence());
    }
}

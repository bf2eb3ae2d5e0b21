package io.taffrail.copy.backup;

import io.taffrail.kernel.metadata.Companion;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What to restore.
 *
 * @param topic the only topic to restore, or null for the whole cluster
 * @param newName that topic's new name, or null
 * @param excluded topics that are neither restored nor count against an empty cluster
 * @param replicas the replication factor of all topics, or 0 to choose one
 * @param retentionPauseMs how long retention spares the restored records, or -1 for a day
 */
public record RestoreOptions(
        @Nullable String topic,
        @Nullable String newName,
        Set<String> excluded,
        int replicas,
        boolean withGroups,
        long retentionPauseMs) {

    private static final long DAY_MS = 24 * 3_600_000L;

    long effectivePauseMs() {
        return retentionPauseMs < 0 ? DAY_MS : retentionPauseMs;
    }

    String nameOf(String original) {
        if (newName == null) {
            return original;
        }
        return !original.equals(topic) && Companion.ofName(original) instanceof Companion kind
                ? kind.nameFor(newName)
                : newName;
    }

    /**
     * Whether that topic of the backup is restored. A companion goes with its owner. Targets go
     * only with their webhooks, whose secrets decrypt them, and which one topic is restored
     * without.
     */
    boolean includes(String original) {
        return topic == null
                ? !excludes(original)
                : original.equals(topic)
                        || (Companion.ownerOf(original).equals(topic)
                                && Companion.ofName(original) != Companion.TARGETS);
    }

    boolean excludes(String name) {
        return excluded.contains(name) || excluded.contains(Companion.ownerOf(name));
    }

    boolean isWholeCluster() {
        return topic == null;
    }

    /** No group has read a topic with a new name. */
    boolean restoresPositions() {
        return withGroups && (newName == null || newName.equals(topic));
    }
}

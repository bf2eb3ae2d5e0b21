package io.taffrail.copy.backup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What to back up.
 *
 * @param isFull whether to upload everything again, instead of continuing an earlier backup
 * @param positionTopics the patterns of the topics that are read before the compacted ones, or null
 *     if any compacted topic may hold positions in another
 * @param keep null if no backup expires
 */
public record BackupOptions(
        boolean isFull,
        Selection topics,
        @Nullable List<String> positionTopics,
        @Nullable Keep keep) {

    public static BackupOptions of(boolean isFull) {
        return new BackupOptions(isFull, Selection.ALL, null, null);
    }
}

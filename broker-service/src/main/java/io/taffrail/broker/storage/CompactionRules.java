package io.taffrail.broker.storage;

/**
 * When and how a topic is compacted.
 *
 * @param dirtyRatioMin {@code min.cleanable.dirty.ratio}: the share of a log that must be dirty
 * @param lagMinMs {@code min.compaction.lag.ms}: for how long a record is safe
 * @param lagMaxMs {@code max.compaction.lag.ms}: after how long a record is up for compaction,
 *     however little is dirty
 * @param tombstoneMs {@code delete.retention.ms}: for how long a tombstone stays after everything
 *     that it deletes has gone
 */
public record CompactionRules(
        double dirtyRatioMin, long lagMinMs, long lagMaxMs, long tombstoneMs) {

    public static final CompactionRules DEFAULT =
            new CompactionRules(0.5, 0, Long.MAX_VALUE, 24L * 60 * 60 * 1000);
}

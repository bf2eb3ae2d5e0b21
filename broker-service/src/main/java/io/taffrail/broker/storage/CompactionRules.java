package io.taffrail.broker.storage;

/**
 * A topic's compaction settings.
 *
 * @param dirtyRatioMin {@code min.cleanable.dirty.ratio}: the fraction of a log that must be dirty
 * @param lagMinMs {@code min.compaction.lag.ms}: how long a record is protected from compaction
 * @param lagMaxMs {@code max.compaction.lag.ms}: the age at which a record is due for compaction
 *     regardless of the dirty ratio
 * @param tombstoneMs {@code delete.retention.ms}: how long a tombstone is retained after all
 *     records that it deletes have been removed
 */
public record CompactionRules(
        double dirtyRatioMin, long lagMinMs, long lagMaxMs, long tombstoneMs) {

    public static final CompactionRules DEFAULT =
            new CompactionRules(0.5, 0, Long.MAX_VALUE, 24L * 60 * 60 * 1000);
}

package io.taffrail.broker.compactor;

import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.kernel.config.CleanerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;

/**
 * The broker's compaction settings, from the latest metadata.
 *
 * @param isAllowed whether every broker can replicate a compacted log
 * @param threads the number of logs compacted concurrently; 0 disables compaction
 * @param backoffMs the pause after a check that found nothing to compact
 * @param limits the limits of one compaction
 * @param bytesPerS the combined read and write rate of all compactions
 */
public record CompactorSettings(
        boolean isAllowed, int threads, long backoffMs, CompactionLimits limits, long bytesPerS) {

    /** The key maps of all compactions together use at most the heap size divided by this. */
    private static final int HEAP_DIVISOR = 8;

    /** Compaction is disabled while any broker may lack support for compacted logs. */
    public static CompactorSettings of(MetadataImage image, EffectiveConfigs configs) {
        boolean isAllowed = image.featureLevel(RulesLevels.FEATURE) >= RulesLevels.COMPACTED_LOGS;
        boolean isOn = isAllowed && configs.brokerBoolean(CleanerConfigs.ENABLE);
        int threads = isOn ? configs.brokerInt(CleanerConfigs.THREADS) : 0;
        long keyBytes =
                Math.min(
                        configs.brokerLong(CleanerConfigs.DEDUPE_BUFFER_SIZE),
                        Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        return new CompactorSettings(
                isAllowed,
                threads,
                configs.brokerLong(CleanerConfigs.BACKOFF_MS),
                new CompactionLimits(
                        keyBytes / Math.max(1, threads),
                        configs.brokerDouble(CleanerConfigs.IO_BUFFER_LOAD_FACTOR),
                        configs.brokerInt(CleanerConfigs.IO_BUFFER_SIZE)),
                (long) configs.brokerDouble(CleanerConfigs.IO_MAX_BYTES_PER_SECOND));
    }
}

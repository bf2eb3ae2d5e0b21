package io.taffrail.broker.compactor;

import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.kernel.config.CleanerConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;

/**
 * The broker's compaction settings, from the latest metadata.
 *
 * @param threads the number of logs compacted concurrently; 0 disables compaction
 * @param backoffMs the pause after a check that found nothing to compact
 * @param limits the limits of one compaction
 * @param bytesPerS the combined read and write rate of all compactions
 */
public record CompactorSettings(
        int threads, long backoffMs, CompactionLimits limits, long bytesPerS) {

    /** The key maps of all compactions together use at most the heap size divided by this. */
    private static final int HEAP_DIVISOR = 8;

    public static CompactorSettings of(EffectiveConfigs configs) {
        boolean isOn = configs.brokerBoolean(CleanerConfigs.ENABLE);
        int threads = isOn ? configs.brokerInt(CleanerConfigs.THREADS) : 0;
        long keyBytes =
                Math.min(
                        configs.brokerLong(CleanerConfigs.DEDUPE_BUFFER_SIZE),
                        Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
        return new CompactorSettings(
                threads,
                configs.brokerLong(CleanerConfigs.BACKOFF_MS),
                new CompactionLimits(
                        keyBytes / Math.max(1, threads),
                        configs.brokerDouble(CleanerConfigs.IO_BUFFER_LOAD_FACTOR),
                        configs.brokerInt(CleanerConfigs.IO_BUFFER_SIZE)),
                (long) configs.brokerDouble(CleanerConfigs.IO_MAX_BYTES_PER_SECOND));
    }
}

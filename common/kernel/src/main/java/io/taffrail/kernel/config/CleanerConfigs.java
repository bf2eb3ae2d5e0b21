package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;
import static io.taffrail.kernel.config.ConfigConstraint.between;
import static io.taffrail.kernel.config.ConfigType.BOOLEAN;
import static io.taffrail.kernel.config.ConfigType.DOUBLE;
import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.LONG;

import java.util.List;

/**
 * The broker's compaction settings, with the names, types, defaults and limits of Kafka 4.4, which
 * calls its compactor the log cleaner. Each topic's settings determine what is compacted and when
 * ({@link TopicConfigs}).
 */
public final class CleanerConfigs {

    public static final String ENABLE = "log.cleaner.enable";
    public static final String THREADS = "log.cleaner.threads";
    public static final String BACKOFF_MS = "log.cleaner.backoff.ms";
    public static final String DEDUPE_BUFFER_SIZE = "log.cleaner.dedupe.buffer.size";
    public static final String IO_BUFFER_LOAD_FACTOR = "log.cleaner.io.buffer.load.factor";
    public static final String IO_BUFFER_SIZE = "log.cleaner.io.buffer.size";
    public static final String IO_MAX_BYTES_PER_SECOND = "log.cleaner.io.max.bytes.per.second";

    private CleanerConfigs() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        new ConfigKey(
                                ENABLE,
                                BOOLEAN,
                                "true",
                                any(),
                                "Whether the broker compacts topics whose cleanup.policy includes compact.",
                                List.of(),
                                ConfigUse.AT_START))
                .with(
                        THREADS,
                        INT,
                        1,
                        atLeast(0),
                        "The number of logs that a broker compacts concurrently.")
                .with(
                        BACKOFF_MS,
                        LONG,
                        15_000,
                        atLeast(0),
                        "How long to wait before checking again when there are no logs to compact, in milliseconds.")
                .with(
                        DEDUPE_BUFFER_SIZE,
                        LONG,
                        134_217_728,
                        atLeast(1),
                        "The total memory for key deduplication across all compactions, in bytes (24 per key). A log"
                                + " with more keys is compacted in several passes. At most an eighth of the heap is used.")
                .with(
                        IO_BUFFER_LOAD_FACTOR,
                        DOUBLE,
                        0.9,
                        between(0.1, 0.99),
                        "The load factor of the deduplication buffer. A higher value fits more keys in a pass but"
                                + " makes lookups slower.")
                .with(
                        IO_BUFFER_SIZE,
                        INT,
                        524_288,
                        atLeast(0),
                        "The size of a compaction's read and write buffers, in bytes. A buffer grows to fit a larger"
                                + " batch.")
                .with(
                        IO_MAX_BYTES_PER_SECOND,
                        DOUBLE,
                        Double.MAX_VALUE,
                        atLeast(0),
                        "The maximum combined read and write rate of all compactions, in bytes per second.");
    }
}

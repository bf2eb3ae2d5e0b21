package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigBound.atLeast;
import static io.taffrail.kernel.config.ConfigType.INT;
import static io.taffrail.kernel.config.ConfigType.SHORT;

import java.util.Collection;

/**
 * The settings of transaction coordinators, with the names, types, defaults and bounds of Kafka
 * 4.3. They are settings of brokers, because that is where Kafka has them and its tools look for
 * them; here gateways read them.
 */
public final class TransactionConfigs {

    public static final String TOPIC_NUM_PARTITIONS = "transaction.state.log.num.partitions";
    public static final String TOPIC_REPLICATION_FACTOR =
            "transaction.state.log.replication.factor";
    public static final String TOPIC_MIN_ISR = "transaction.state.log.min.isr";
    public static final String TOPIC_SEGMENT_BYTES = "transaction.state.log.segment.bytes";
    public static final String TIMEOUT_MS_MAX = "transaction.max.timeout.ms";
    public static final String ID_EXPIRATION_MS = "transactional.id.expiration.ms";
    public static final String ID_CHECK_INTERVAL_MS =
            "transaction.remove.expired.transaction.cleanup.interval.ms";

    private TransactionConfigs() {}

    /** Those settings of brokers that only coordinators of transactions go by. */
    public static Collection<ConfigKey> all() {
        var own = ConfigCatalogue.builder();
        addTo(own);
        return own.build().keys();
    }

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        TOPIC_NUM_PARTITIONS,
                        INT,
                        50,
                        atLeast(1),
                        "How many partitions __transaction_state is created with. Each is a shard of transactional ids, and the shard of an id follows from this number, so it stays what it was at the creation.")
                .with(
                        TOPIC_REPLICATION_FACTOR,
                        SHORT,
                        3,
                        atLeast(1),
                        "How many replicas __transaction_state is created with; until so many brokers are there, it is not created. Where it is not set, offsets.topic.replication.factor counts if that is lower.")
                .with(
                        TOPIC_MIN_ISR,
                        INT,
                        2,
                        atLeast(1),
                        "The min.insync.replicas that __transaction_state is created with. The default does not apply to a topic with one replica.")
                .with(
                        TOPIC_SEGMENT_BYTES,
                        INT,
                        104_857_600,
                        atLeast(1),
                        "The segment.bytes that __transaction_state is created with; small segments are compacted and read sooner.")
                .with(
                        TIMEOUT_MS_MAX,
                        INT,
                        900_000,
                        atLeast(1),
                        "The longest transaction.timeout.ms, in milliseconds, that a producer may ask for. An open transaction holds back readers of committed records.")
                .with(
                        ID_EXPIRATION_MS,
                        INT,
                        604_800_000,
                        atLeast(1),
                        "For how many milliseconds a transactional id is kept after its last use.")
                .with(
                        ID_CHECK_INTERVAL_MS,
                        INT,
                        3_600_000,
                        atLeast(1),
                        "How often it is looked for transactional ids that are kept no longer, in milliseconds.");
    }
}

package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;
import static io.taffrail.kernel.config.ConfigConstraint.atLeast;
import static io.taffrail.kernel.config.ConfigConstraint.between;
import static io.taffrail.kernel.config.ConfigType.BOOLEAN;
import static io.taffrail.kernel.config.ConfigType.LONG;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The settings of tiered storage, with Kafka's names (KIP-405, KIP-950, KIP-1241). */
public final class TierConfigs {
    public static final String ENABLE = "remote.storage.enable";
    public static final String COPY_DISABLE = "remote.log.copy.disable";
    public static final String DELETE_ON_DISABLE = "remote.log.delete.on.disable";
    public static final String LOCAL_RETENTION_BYTES = "local.retention.bytes";
    public static final String LOCAL_RETENTION_MS = "local.retention.ms";
    public static final String COPY_LAG_MS = "remote.copy.lag.ms";
    public static final String COPY_LAG_BYTES = "remote.copy.lag.bytes";
    public static final String NEVER_COMPACTED = "remote.log.never.compacted";

    /** The topic settings. */
    public static final Set<String> NAMES =
            Set.of(
                    ENABLE,
                    COPY_DISABLE,
                    DELETE_ON_DISABLE,
                    LOCAL_RETENTION_BYTES,
                    LOCAL_RETENTION_MS,
                    COPY_LAG_MS,
                    COPY_LAG_BYTES,
                    NEVER_COMPACTED);

    public static final String TASK_INTERVAL_MS = "remote.log.manager.task.interval.ms";
    public static final String COPY_BYTES_PER_SECOND =
            "remote.log.manager.copy.max.bytes.per.second";
    public static final String FETCH_BYTES_PER_SECOND =
            "remote.log.manager.fetch.max.bytes.per.second";

    /**
     * The process setting that names the object store. A broker declares the store's address under
     * it.
     */
    public static final String URL = "taffrail.storage.url";

    /** A broker that has a {@link #URL} declares this when it registers. */
    public static final String DECLARED = "remote.log.storage.system.enable";

    /** A local limit with this value equals the limit for both tiers. */
    public static final long LIKE_TOTAL = -2;

    private TierConfigs() {}

    public static boolean isTiered(MetadataImage image, String topic) {
        return isSet(image.configs(ConfigResource.topic(topic)), ENABLE);
    }

    /** Whether a topic's overrides enable that flag. */
    public static boolean isSet(Map<String, String> settings, String name) {
        return Boolean.parseBoolean(settings.getOrDefault(name, "").strip());
    }

    /** Whether the broker was last started with a {@link #URL}. */
    public static boolean hasStore(MetadataImage image, int brokerId) {
        return isSet(image.configs(ClusterSettings.declaredBy(brokerId)), DECLARED);
    }

    /** The address that each registered broker has declared for its store. The map is a copy. */
    public static Map<Integer, String> stores(MetadataImage image) {
        var stores = new TreeMap<Integer, String>();
        for (NodeImage node : image.nodes()) {
            stores.compute(
                    node.id(), (id, _) -> image.configs(ClusterSettings.declaredBy(id)).get(URL));
        }
        return stores;
    }

    static void addToBroker(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        new ConfigKey(
                                TASK_INTERVAL_MS,
                                LONG,
                                "30000",
                                between(1, Integer.MAX_VALUE),
                                "How often a broker checks the object store and deletes unused objects, in milliseconds.",
                                List.of(),
                                ConfigUse.AT_START))
                .with(
                        COPY_BYTES_PER_SECOND,
                        LONG,
                        Long.MAX_VALUE,
                        atLeast(1),
                        "The maximum bytes of records per second that a broker uploads to the object store.")
                .with(
                        FETCH_BYTES_PER_SECOND,
                        LONG,
                        Long.MAX_VALUE,
                        atLeast(1),
                        "The maximum bytes of records per second that a broker downloads from the object store.");
    }

    static void addToTopic(ConfigCatalogue.Builder catalogue) {
        catalogue
                .with(
                        ENABLE,
                        BOOLEAN,
                        false,
                        any(),
                        "Whether records are uploaded to the object store of taffrail.storage.url.")
                .with(
                        COPY_DISABLE,
                        BOOLEAN,
                        false,
                        any(),
                        "Whether uploads are paused. Uploaded records stay readable, and newer ones stay on local disks.")
                .with(
                        DELETE_ON_DISABLE,
                        BOOLEAN,
                        false,
                        any(),
                        "Must be true to disable remote.storage.enable, which deletes the uploaded records.")
                .with(
                        NEVER_COMPACTED,
                        BOOLEAN,
                        false,
                        any(),
                        "Confirms that a replicated topic was never compacted. Enabling remote.storage.enable requires it if the cluster has no record of the topic's earlier cleanup policies.")
                .with(
                        LOCAL_RETENTION_BYTES,
                        LONG,
                        LIKE_TOTAL,
                        atLeast(LIKE_TOTAL),
                        "The size of a tiered partition on local disks beyond which uploaded segments are removed from them; -1 for no limit, -2 uses retention.bytes.",
                        "log.local.retention.bytes")
                .with(
                        LOCAL_RETENTION_MS,
                        LONG,
                        LIKE_TOTAL,
                        atLeast(LIKE_TOTAL),
                        "How long after their last write uploaded segments are removed from local disks, in milliseconds; -1 for no limit, -2 uses retention.ms.",
                        "log.local.retention.ms")
                .with(
                        COPY_LAG_MS,
                        LONG,
                        0,
                        atLeast(-1),
                        "The age at which a closed segment is uploaded, in milliseconds; -1 uses local.retention.ms.",
                        "log.remote.copy.lag.ms")
                .with(
                        COPY_LAG_BYTES,
                        LONG,
                        -1,
                        atLeast(-1),
                        "The bytes of newer records after which a closed segment is uploaded; -1 uses local.retention.bytes.",
                        "log.remote.copy.lag.bytes");
    }
}

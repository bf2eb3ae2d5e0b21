package io.taffrail.kernel.config;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.CanaryTopic;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.StateTopics;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A passive cluster serves reads, but stores no client's record and delivers nothing by itself. */
public final class PassiveMode {

    /**
     * Stored only while it is true. A broker that starts with it declares it in its registration.
     */
    public static final String SETTING = "cluster.passive";

    /** Clients do not retry this error code. */
    private static final Rejection REJECTION =
            new Rejection(
                    ErrorCode.POLICY_VIOLATION,
                    "the cluster is passive, and serves only reads: use the active cluster, or run `taffrail cluster mode active`");

    private PassiveMode() {}

    static void addTo(ConfigCatalogue.Builder catalogue) {
        catalogue.with(
                SETTING,
                ConfigType.BOOLEAN,
                false,
                ConfigConstraint.any(),
                "Whether the cluster rejects writes, and runs no queue, webhook, schedule or inbound endpoint. A broker that starts with it makes the cluster passive until `taffrail cluster mode active`.");
    }

    public static boolean isOn(MetadataImage image) {
        return isIn(image.configs(ConfigResource.ALL_BROKERS));
    }

    public static boolean isIn(Map<String, String> settings) {
        return Boolean.parseBoolean(settings.getOrDefault(SETTING, "").strip());
    }

    /**
     * Why the topic accepts no records and delivers no jobs, or null. The cluster's own work
     * continues.
     */
    public static @Nullable Rejection rejection(MetadataImage image, String topic) {
        return !isOn(image)
                        || StateTopics.writeRejection(topic) != null
                        || topic.equals(CanaryTopic.NAME)
                        || AlertConfigs.isTopic(image, topic)
                ? null
                : REJECTION;
    }
}

package io.taffrail.kernel.config;

import static io.taffrail.kernel.config.ConfigConstraint.any;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.Companion;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The topic setting that prevents deleting the topic or purging its records. */
public final class DeletionProtection {

    public static final String ENABLE = "deletion.protection.enable";

    private DeletionProtection() {}

    static void addToTopic(ConfigCatalogue.Builder catalogue) {
        catalogue.with(
                ENABLE,
                ConfigType.BOOLEAN,
                false,
                any(),
                "Whether requests to delete the topic or to purge its records are rejected, also for super users. Retention and compaction still apply. A copy is protected once it is restored or promoted.");
    }

    /** Why the topic cannot be deleted or purged, or null. A companion is as safe as its owner. */
    public static @Nullable Rejection rejection(MetadataImage image, String topic) {
        Map<String, String> own = image.configs(ConfigResource.topic(topic));
        // A copy must be able to follow its original, and to start again.
        boolean isCopying = MirrorConfigs.isCopying(own);
        if (!isCopying && Companion.of(image, topic) != null) {
            return rejection(image, Companion.ownerOf(topic));
        }
        return Boolean.parseBoolean(own.getOrDefault(ENABLE, "").strip()) && !isCopying
                ? new Rejection(
                        ErrorCode.POLICY_VIOLATION,
                        "topic %s is protected against deletion: first run `taffrail topic alter %s -c %s=false`"
                                .formatted(topic, topic, ENABLE))
                : null;
    }
}

package io.taffrail.gateway.schedule;

import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.PassiveMode;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides from the metadata whether this cluster may change a schedule. Pure. */
final class ReleaseRules {

    private ReleaseRules() {}

    /** Why not even a cancellation can be written, or null. */
    static @Nullable Rejection writeRejection(MetadataImage image, String topic) {
        for (String name : List.of(topic, ScheduleTopics.of(topic))) {
            if (MirrorConfigs.isMirrored(image, name)) {
                return MirrorConfigs.readOnly(name);
            }
            if (image.configs(ConfigResource.topic(name)).containsKey(BackupConfigs.IN_PROGRESS)) {
                return new Rejection(
                        ErrorCode.LEADER_NOT_AVAILABLE,
                        "topic "
                                + name
                                + " is being restored: retry when the restore has finished");
            }
        }
        return PassiveMode.rejection(image, ScheduleTopics.of(topic));
    }

    /** Why no record is released, or null. */
    static @Nullable String obstacle(MetadataImage image, String topic) {
        if (writeRejection(image, topic) instanceof Rejection rejection) {
            return rejection.message();
        }
        if (ScheduleConfigs.isPaused(image, topic)) {
            return "the schedule is paused: unless a promoted standby delivers its records, resume it with `taffrail topic alter %s -c %s=false`"
                    .formatted(ScheduleTopics.of(topic), ScheduleConfigs.PAUSED);
        }
        return image.topic(topic) == null
                ? "topic %s does not exist: create it, or delete %s with its pending records"
                        .formatted(topic, ScheduleTopics.of(topic))
                : null;
    }
}

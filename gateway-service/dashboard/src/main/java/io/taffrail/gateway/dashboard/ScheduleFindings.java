package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.config.ScheduleConfigs;
import io.taffrail.kernel.config.ScheduleConfigs.Flag;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.ScheduleTopics;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/** Finds the problems that the owners of schedules have reported. Deterministic, without I/O. */
final class ScheduleFindings {

    private ScheduleFindings() {}

    /**
     * @param isVisible whether the caller may describe a topic
     */
    static List<Finding> of(MetadataImage image, Predicate<String> isVisible) {
        List<Finding> found = new ArrayList<>();
        for (String name : image.configuredNames(ConfigResource.Type.TOPIC)) {
            String topic = ScheduleTopics.targetOf(name);
            if (ScheduleTopics.is(image, name) && isVisible.test(topic)) {
                ScheduleConfigs.flags(image, topic)
                        .forEach(flag ->
                                found.add(
                                        finding(
                                                flag,
                                                topic,
                                                ScheduleConfigs.isPaused(image, topic))));
            }
        }
        return found;
    }

    private static Finding finding(Flag flag, String topic, boolean isPaused) {
        String cause = "Run taffrail schedule list " + topic + " for the cause.";
        return switch (flag) {
            case LATE ->
                    finding(
                            Impact.SCHEDULE_LATE,
                            topic,
                            "Scheduled records of topic %s are late",
                            "They are kept, and consumers have not received them.",
                            isPaused
                                    ? "The schedule is paused. If a standby has taken over, delete the topic here. Otherwise set %s=false on %s."
                                            .formatted(
                                                    ScheduleConfigs.PAUSED,
                                                    ScheduleTopics.of(topic))
                                    : cause);
            case FAILED ->
                    finding(
                            Impact.SCHEDULE_FAILED,
                            topic,
                            "Scheduled records of topic %s cannot be delivered",
                            "They are kept and tried again. Other records are not delayed.",
                            cause + " Remove it, or cancel the records.");
            case FULL ->
                    finding(
                            Impact.SCHEDULE_FULL,
                            topic,
                            "Topic %s has reached its limit of pending records",
                            "New scheduled records are rejected.",
                            "Cancel records, or increase the topic's "
                                    + ScheduleConfigs.MAX_RECORDS
                                    + " or taffrail.gateway.index-bytes-max.");
        };
    }

    private static Finding finding(
            Impact impact, String topic, String format, String effect, String advice) {
        String what = format.formatted(topic);
        return Finding.of(
                impact,
                impact.name().toLowerCase(Locale.ROOT).replace('_', '-') + "/" + topic,
                Character.toLowerCase(what.charAt(0)) + what.substring(1),
                what,
                null,
                effect,
                advice,
                Page.of("scheduled", topic));
    }
}

package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Finds overdue backups, unfinished restores and restored records that will expire. Deterministic,
 * without I/O.
 */
final class BackupFindings {

    private BackupFindings() {}

    /**
     * @param isVisible whether the caller may describe a topic
     */
    static List<Finding> of(MetadataImage image, Predicate<String> isVisible, long nowMs) {
        List<Finding> found = new ArrayList<>();
        long lastMs = BackupConfigs.lastMs(image);
        long maxAgeMs = BackupConfigs.maxAgeMs(image);
        if (lastMs >= 0 && maxAgeMs >= 0 && nowMs - lastMs > maxAgeMs) {
            found.add(
                    Finding.of(
                            Impact.BACKUP_OVERDUE,
                            "backup",
                            "the backup is overdue",
                            lastMs == 0
                                    ? "No backup has succeeded"
                                    : "The last backup is from " + time(lastMs),
                            null,
                            "Records written since then cannot be restored.",
                            "Check the output of taffrail backup create. To change the limit, set "
                                    + BackupConfigs.MAX_AGE_MS
                                    + ".",
                            Page.of("brokers")));
        }
        List<String> restoring = new ArrayList<>();
        NavigableMap<Long, List<String>> paused = new TreeMap<>();
        for (String topic : image.configuredNames(ConfigResource.Type.TOPIC)) {
            Map<String, String> settings = image.configs(ConfigResource.topic(topic));
            if (!settings.containsKey(BackupConfigs.RESTORED_FROM) || !isVisible.test(topic)) {
                continue;
            }
            long untilMs =
                    Long.parseLong(
                            settings.getOrDefault(BackupConfigs.RETENTION_PAUSED_UNTIL_MS, "0")
                                    .strip());
            if ("true".equals(settings.get(BackupConfigs.IN_PROGRESS))) {
                restoring.add(topic);
            } else if (untilMs > nowMs) {
                paused.computeIfAbsent(untilMs, _ -> new ArrayList<>()).add(topic);
            }
        }
        if (!restoring.isEmpty()) {
            found.add(
                    Finding.of(
                            Impact.RESTORE_UNFINISHED,
                            "restore",
                            "a restore has not finished",
                            "The restore of " + topics(restoring) + " has not finished",
                            null,
                            "Writes to them are rejected.",
                            "Wait for taffrail restore. If it was interrupted, run it again.",
                            Page.of("topics")));
        }
        paused.forEach((untilMs, topics) ->
                found.add(
                        Finding.of(
                                Impact.RETENTION_PAUSED,
                                "retention/" + untilMs,
                                "restored records may expire",
                                "The retention of "
                                        + topics(topics)
                                        + " resumes at "
                                        + time(untilMs),
                                null,
                                "It then deletes the restored records that exceed the retention.",
                                "Increase the retention to keep them. Then delete the topic setting "
                                        + BackupConfigs.RETENTION_PAUSED_UNTIL_MS
                                        + ".",
                                Page.of("topics"))));
        return found;
    }

    private static String topics(List<String> names) {
        return names.getFirst() + (names.size() == 1 ? "" : " and " + (names.size() - 1) + " more");
    }

    private static String time(long timeMs) {
        return Instant.ofEpochSecond(timeMs / 1000).toString();
    }
}

package io.taffrail.kernel.config;

import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.Arrays;
import java.util.List;

/**
 * The groups for which a topic's retention by time waits, and for how long.
 *
 * @param groups the ids of consumer groups, the names of queues, and {@code webhook:TOPIC:NAME}
 * @param retentionMs the age at which a record that they have finished is deleted, or -1
 * @param maxMs the age at which any record is deleted, or -1; never below {@code retentionMs}
 */
public record RetentionHold(List<String> groups, long retentionMs, long maxMs) {

    /** The default of {@code retention.max.ms}: {@link #DEFAULT_EXTRA_MS} beyond the retention. */
    public static final long DEFAULT_MAX = -2;

    private static final long DEFAULT_EXTRA_MS = 30 * 86_400_000L;

    public RetentionHold {
        groups = List.copyOf(groups);
    }

    public static RetentionHold of(EffectiveConfigs configs, String topic) {
        return of(
                configs.topicText(topic, TopicConfigs.RETENTION_GROUPS),
                configs.topicLong(topic, TopicConfigs.RETENTION_MS),
                configs.topicLong(topic, TopicConfigs.RETENTION_MAX_MS));
    }

    /** From the values of the three settings. */
    public static RetentionHold of(String groups, long retentionMs, long maxMs) {
        List<String> named = parse(groups);
        return new RetentionHold(
                named, retentionMs, named.isEmpty() ? retentionMs : limitMs(retentionMs, maxMs));
    }

    private static long limitMs(long retentionMs, long maxMs) {
        if (retentionMs < 0 || maxMs == -1) {
            return -1;
        }
        // The maximum also covers an overflow.
        return Math.max(retentionMs, maxMs == DEFAULT_MAX ? retentionMs + DEFAULT_EXTRA_MS : maxMs);
    }

    /** The groups in a value of {@code retention.groups}. */
    public static List<String> parse(String groups) {
        return groups.isEmpty()
                ? List.of()
                : Arrays.stream(groups.split(","))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .toList();
    }

    /** The groups that the topic names. */
    public static List<String> groupsOf(MetadataImage image, String topic) {
        return parse(
                image.configs(ConfigResource.topic(topic))
                        .getOrDefault(TopicConfigs.RETENTION_GROUPS, ""));
    }

    /** Whether the topic names the group. Its offsets there then do not expire. */
    public static boolean names(MetadataImage image, String topic, String group) {
        return groupsOf(image, topic).contains(group);
    }

    /** A list cannot have an element with a comma, or with spaces around it. */
    public static boolean canName(String group) {
        return parse(group).equals(List.of(group));
    }

    /** The command that adds the group, quoted for a shell. */
    public static String command(String topic, String group) {
        return "taffrail topic alter %s --keep-for %s".formatted(topic, quoted(group));
    }

    public static String removalCommand(String topic, String group) {
        return "taffrail topic alter %s --stop-keeping-for %s".formatted(topic, quoted(group));
    }

    private static String quoted(String group) {
        return group.matches("[\\w.:@/-]+") ? group : "'" + group.replace("'", "'\\''") + "'";
    }

    public boolean holds(String group) {
        return groups.contains(group);
    }

    /** The age at which a record that the group has not finished is deleted, or -1. */
    public long limitMsFor(String group) {
        return holds(group) ? maxMs : retentionMs;
    }

    /** Whether a group can keep a record for longer than {@code retention.ms}. */
    public boolean extendsRetention() {
        return maxMs != retentionMs;
    }
}

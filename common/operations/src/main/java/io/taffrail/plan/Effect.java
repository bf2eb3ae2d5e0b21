package io.taffrail.plan;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A consequence of a plan, as the dashboard and the command line show it.
 *
 * @param isLoss whether records or offsets are deleted, or can be
 */
public record Effect(String text, boolean isLoss) {

    public static final Effect CONNECTOR_DELETED =
            new Effect(
                    "Its offsets are kept, but retention stops waiting for a sink's records.",
                    true);

    public static final Effect HIDDEN_READERS =
            note("Readers that you may not describe are not listed.");
    public static final Effect HIDDEN_OFFSETS =
            new Effect(
                    "It also deletes any offsets in topics that you may not describe, which are not counted.",
                    true);

    public static final Effect SPLIT_KEYS =
            note(
                    "The topic is a compacted table, and compaction works within each partition. A key that moves keeps its old value in the old partition, so consumers can read outdated values, and a deleted key can reappear. To avoid that, copy the table to a new topic with more partitions.");

    public static final Effect QUEUE_RELEASED =
            note(
                    "Retention stops waiting for these records and for the queue's dead letters. Its HTTP and WebSocket workers get 404 until it is created again.");

    public static final Effect OWN_RETENTION =
            new Effect(
                    "A topic's own retention.ms does not wait for its queues, webhooks, sinks or dead letters, so it can delete their unfinished records. To keep them, name their groups in retention.groups.",
                    true);

    private static final int NAMES_MAX = 10;
    private static final long HOUR_MS = 3_600_000;
    private static final String TIERING = "remote.storage.enable";
    private static final Pattern POLICY = Pattern.compile("(log\\.)?cleanup\\.policy");
    private static final Pattern LIMIT = Pattern.compile("(log\\.)?retention\\.(ms|bytes)");

    public static Effect note(String text) {
        return new Effect(text, false);
    }

    /**
     * A change of a setting's effective value.
     *
     * @param name a retention time must be the one in milliseconds
     * @param where such as {@code " on broker 1"}, or empty
     */
    public static List<Effect> ofSetting(String name, String where, String before, String after) {
        if (before.strip().equals(after.strip())) {
            return List.of(
                    note(
                            "%s stays %s%s: this change has no effect on it."
                                    .formatted(name, value(name, before), where)));
        }
        Effect change =
                note(
                        "%s changes from %s to %s%s."
                                .formatted(name, value(name, before), value(name, after), where));
        return mayDeleteRecords(name, before.strip(), after.strip())
                ? List.of(
                        change,
                        new Effect(
                                name.equals(TIERING)
                                        ? "This deletes the records that are only in object storage. They cannot be recovered."
                                        : "This change can delete existing records. They cannot be recovered.",
                                true))
                : List.of(change);
    }

    /** Whether a topic keeps fewer records with the new value. */
    public static boolean mayDeleteRecords(String name, String before, String after) {
        if (name.equals(TIERING)) {
            return Boolean.parseBoolean(before) && !Boolean.parseBoolean(after);
        }
        if (name.equals("retention.groups")) {
            List<String> kept = Stream.of(after.split(",")).map(String::strip).toList();
            return Stream.of(before.split(","))
                    .anyMatch(each -> !each.isBlank() && !kept.contains(each.strip()));
        }
        if (name.equals("retention.max.ms")) {
            // The default depends on retention.ms, so it can be lower than any other value.
            return after.equals("-2")
                    ? !before.equals(after)
                    : mayDeleteRecords("retention.ms", before, after);
        }
        if (POLICY.matcher(name).matches()) {
            return Stream.of("delete", "compact")
                    .anyMatch(each -> after.contains(each) && !before.contains(each));
        }
        return LIMIT.matcher(name).matches()
                && after.matches("\\+?\\d+")
                && (!before.matches("\\+?\\d+")
                        || new BigInteger(after).compareTo(new BigInteger(before)) < 0);
    }

    /**
     * @param records in each partition of the topic; null where the count is unknown
     */
    public static Effect ofTopicDeletion(String topic, List<@Nullable Long> records) {
        return new Effect(
                "This deletes topic %s on all replicas: %s with %s. This cannot be undone."
                        .formatted(topic, count(records.size(), "partition"), records(records)),
                true);
    }

    /**
     * @param records as in {@link #ofTopicDeletion}
     */
    public static Effect ofExpiry(String topic, List<@Nullable Long> records) {
        return note(
                "Older than the new retention in %s now: %s. A record is deleted with its segment, up to segment.ms (7 days by default) after it has expired. A purge deletes it at once."
                        .formatted(topic, records(records)));
    }

    /**
     * @param sizes the bytes of each partition, or an upper limit; null where it is unknown
     * @param limitBytes the new {@code retention.bytes}, which applies to each partition
     */
    public static Effect ofExcess(String topic, List<@Nullable Long> sizes, long limitBytes) {
        long total = 0;
        long excess = 0;
        int unknown = 0;
        for (Long each : sizes) {
            total += each == null ? 0 : each;
            excess += each == null ? 0 : Math.max(0, each - limitBytes);
            unknown += each == null ? 1 : 0;
        }
        List<String> parts = new ArrayList<>();
        if (excess > 0 || unknown == 0) {
            parts.add(excess == 0 ? "nothing" : "up to " + size(excess) + " of " + size(total));
        }
        if (unknown > 0) {
            parts.add("an unknown amount in " + count(unknown, "partition"));
        }
        return note(
                "Above the new limit in %s now: %s."
                        .formatted(topic, String.join(", and ", parts)));
    }

    /** A rounded size in decimal units. */
    public static String size(long bytes) {
        int power = Math.min(4, (Long.toString(bytes).length() - 1) / 3);
        return power == 0
                ? bytes + " B"
                : String.format(
                        Locale.ROOT,
                        "%.1f %cB",
                        bytes / Math.pow(1_000, power),
                        "KMGT".charAt(power - 1));
    }

    /**
     * @param records as in {@link #ofTopicDeletion}
     */
    public static Effect ofRemoteRecords(String topic, List<@Nullable Long> records) {
        return note("Only in object storage in %s now: %s.".formatted(topic, records(records)));
    }

    /** Raising the partition count. */
    public static List<Effect> ofGrowth(int before, int after, boolean isCompacted) {
        if (before == after) {
            return List.of(note("The topic already has " + count(after, "partition") + "."));
        }
        Effect order =
                note(
                        "The topic grows from %d to %d partitions. Existing records stay in their partitions. New records with an existing key may go to a different partition, so their order relative to older records with that key is not guaranteed."
                                .formatted(before, after));
        return isCompacted ? List.of(order, SPLIT_KEYS) : List.of(order);
    }

    public static Effect ofPendingRecords(String topic) {
        return new Effect(
                "It also deletes the records that are scheduled for later delivery. `taffrail schedule list %s` shows them."
                        .formatted(topic),
                true);
    }

    public static Effect ofGroupDeletion(String group, Map<PlannedPartition, Long> offsets) {
        List<String> topics =
                offsets.keySet().stream().map(PlannedPartition::topic).distinct().sorted().toList();
        return new Effect(
                "This deletes group %s with its committed offsets in %s%s. If consumers use this group id again, auto.offset.reset determines where they start."
                        .formatted(
                                group,
                                count(offsets.size(), "partition"),
                                topics.isEmpty() ? "" : " of " + names(topics)),
                true);
    }

    /**
     * @param reader such as {@code queue jobs}
     * @param unfinished as the records in {@link #ofTopicDeletion}
     */
    public static Effect ofProgressDeletion(
            String reader, String topic, List<@Nullable Long> unfinished) {
        return new Effect(
                "This deletes %s with its progress in topic %s. Its unfinished records (%s) are not delivered, but stay in the topic."
                        .formatted(reader, topic, records(unfinished)),
                true);
    }

    /**
     * Nothing if there are no readers.
     *
     * @param kind such as {@code consumer group}
     * @param readers null if they are unknown
     */
    public static List<Effect> ofReaders(String kind, @Nullable List<String> readers) {
        if (readers == null) {
            return List.of(
                    note(
                            "The affected "
                                    + kind
                                    + "s are unknown: a coordinator is not responding."));
        }
        return readers.isEmpty()
                ? List.of()
                : List.of(
                        note(
                                "This affects %s: %s."
                                        .formatted(count(readers.size(), kind), names(readers))));
    }

    public static String count(long count, String thing) {
        return String.format(Locale.ROOT, "%,d %s%s", count, thing, count == 1 ? "" : "s");
    }

    /** Compaction and transaction markers leave offsets without a record. */
    private static String records(List<@Nullable Long> counts) {
        long sum = 0;
        int unknown = 0;
        for (Long each : counts) {
            sum += each == null ? 0 : each;
            unknown += each == null ? 1 : 0;
        }
        List<String> parts = new ArrayList<>();
        if (sum > 0 || unknown == 0) {
            parts.add((sum == 0 ? "" : "up to ") + count(sum, "record"));
        }
        if (unknown > 0) {
            parts.add("an unknown number of records in " + count(unknown, "unavailable partition"));
        }
        return String.join(", and ", parts);
    }

    private static String names(Collection<String> names) {
        return names.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
                + (names.size() > NAMES_MAX ? " and " + (names.size() - NAMES_MAX) + " more" : "");
    }

    private static String value(String name, String value) {
        if (value.isEmpty()) {
            return "an empty value";
        }
        if (value.equals("-1") && LIMIT.matcher(name).matches()) {
            return "-1 (unlimited)";
        }
        long ms = name.endsWith(".ms") && value.matches("\\d{1,15}") ? Long.parseLong(value) : 0;
        if (ms < HOUR_MS) {
            return value;
        }
        boolean isDays = ms >= 24 * HOUR_MS;
        double units = (double) ms / (isDays ? 24 * HOUR_MS : HOUR_MS);
        String amount = String.format(Locale.ROOT, "%.1f", units).replaceFirst("\\.0$", "");
        return "%s (%s %s)".formatted(value, amount, isDays ? "d" : "h");
    }
}

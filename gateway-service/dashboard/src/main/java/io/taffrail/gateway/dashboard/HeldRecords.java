package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.dashboard.TopicPageViews.Hold;
import io.taffrail.gateway.dashboard.TopicPageViews.Holder;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.config.MirrorConfigs;
import io.taffrail.kernel.config.RetentionHold;
import io.taffrail.kernel.config.TierConfigs;
import io.taffrail.kernel.config.TopicConfigs;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.plan.Effect;
import io.taffrail.protocol.wire.HeldRecordsResponse.Cause;
import io.taffrail.protocol.wire.HeldRecordsResponse.Held;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes who holds how much beyond {@code retention.ms}. Deterministic, without I/O.
 *
 * @param reports of all leaders
 */
record HeldRecords(MetadataImage image, List<Held> reports, long nowMs) {

    private static final int NAMED_MAX = 3;

    /** Null if the topic names no group. */
    @Nullable Hold of(TopicImage topic, EffectiveConfigs configs, Access access) {
        String name = topic.name();
        RetentionHold hold = RetentionHold.of(configs, name);
        if (hold.groups().isEmpty()) {
            return null;
        }
        boolean isApplied =
                hold.extendsRetention()
                        && configs.topicList(name, TopicConfigs.CLEANUP_POLICY).contains("delete")
                        && !MirrorConfigs.isMirrored(image, name)
                        && nowMs
                                >= configs.topicLong(name, BackupConfigs.RETENTION_PAUSED_UNTIL_MS);
        Map<String, Held> sums =
                reports.stream()
                        .filter(each -> each.topicId().equals(topic.id()))
                        .collect(Collectors.toMap(Held::group, each -> each, Held::plus));
        boolean seesAll = access.allows(Operation.DESCRIBE_CONFIGS, ResourceKind.TOPIC, name);
        return new Hold(
                hold.maxMs(),
                hold.groups().stream()
                        .filter(group -> seesAll || ViewPermissions.mayDescribeGroup(access, group))
                        .map(group ->
                                isApplied
                                        ? holder(group, sums.get(group), topic)
                                        : new Holder(group, "inactive", null, null))
                        .toList());
    }

    private static Holder holder(String group, @Nullable Held sum, TopicImage topic) {
        return sum == null || sum.partitions() != topic.partitions().size()
                ? new Holder(group, "not_checked", null, null)
                : new Holder(
                        group,
                        sum.cause().name().toLowerCase(Locale.ROOT),
                        Long.toString(sum.offsets()),
                        sum.bytes());
    }

    /**
     * The sentences that a broker's disk alert adds; empty if nothing is held. All partitions of a
     * topic are assumed to hold equally much, and a tiered topic holds its records in the store.
     */
    String onDiskOf(int broker, Predicate<String> isVisible) {
        record Share(String topic, Held held, long bytes) {}
        List<Share> shares = new ArrayList<>();
        for (Held sum :
                reports.stream()
                        .collect(
                                Collectors.toMap(
                                        each -> Map.entry(each.topicId(), each.group()),
                                        each -> each,
                                        Held::plus))
                        .values()) {
            if (image.topic(sum.topicId()) instanceof TopicImage topic
                    && isVisible.test(topic.name())
                    && RetentionHold.names(image, topic.name(), sum.group())
                    && !TierConfigs.isTiered(image, topic.name())) {
                long replicas =
                        topic.partitions().stream().filter(each -> each.hasReplica(broker)).count();
                shares.add(new Share(topic.name(), sum, sum.bytes() * replicas / sum.partitions()));
            }
        }
        List<Share> largest =
                shares.stream()
                        .filter(each -> each.bytes > 0)
                        .sorted(Comparator.comparingLong(Share::bytes).reversed())
                        .limit(NAMED_MAX)
                        .toList();
        return largest.isEmpty()
                ? ""
                : " Held beyond retention.ms: %s. To let retention delete unfinished records, run `%s`."
                        .formatted(
                                largest.stream()
                                        .map(each ->
                                                "about %s of %s by %s%s"
                                                        .formatted(
                                                                Effect.size(each.bytes),
                                                                each.topic,
                                                                each.held.group(),
                                                                remark(each.held.cause())))
                                        .collect(Collectors.joining(", ")),
                                RetentionHold.removalCommand(
                                        largest.getFirst().topic, largest.getFirst().held.group()));
    }

    private static String remark(Cause cause) {
        return switch (cause) {
            case POSITION -> "";
            case DEAD_LETTER -> " (dead letters)";
            case NO_POSITION -> " (no position)";
            case UNKNOWN -> " (position unknown)";
        };
    }
}

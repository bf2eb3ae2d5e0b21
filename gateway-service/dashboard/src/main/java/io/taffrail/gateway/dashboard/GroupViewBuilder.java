package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.GroupAdmin;
import io.taffrail.gateway.clusterclient.GroupAdmin.Description;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.dashboard.GroupSnapshot.GroupEntry;
import io.taffrail.gateway.dashboard.GroupViews.Group;
import io.taffrail.gateway.dashboard.GroupViews.GroupDetail;
import io.taffrail.gateway.dashboard.GroupViews.GroupPage;
import io.taffrail.gateway.dashboard.GroupViews.Member;
import io.taffrail.gateway.dashboard.GroupViews.Position;
import io.taffrail.gateway.lag.Lag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Builds the views of groups. Deterministic, without I/O. */
final class GroupViewBuilder {

    private GroupViewBuilder() {}

    static GroupPage page(GroupSnapshot snapshot, Channel.Groups channel) {
        ViewPaging.Slice<GroupEntry> page =
                ViewPaging.of(
                        snapshot.groups().values().stream(),
                        GroupEntry::name,
                        channel.q(),
                        order(channel.sort()),
                        channel.isDescending(),
                        channel.offset(),
                        channel.limit());
        return new GroupPage(
                page.total(), page.items().stream().map(GroupViewBuilder::group).toList());
    }

    private static Comparator<GroupEntry> order(Channel.GroupSort sort) {
        return switch (sort) {
            case NAME -> Comparator.comparing(GroupEntry::name);
            case LAG -> Comparator.comparingLong(GroupEntry::records);
            case SECONDS -> Comparator.comparingDouble(GroupViewBuilder::knownSeconds);
            case MEMBERS -> Comparator.comparingInt(GroupEntry::members);
        };
    }

    /** An unknown lag is sorted below the known ones. */
    private static double knownSeconds(GroupEntry entry) {
        Double seconds = entry.seconds();
        return seconds == null ? -1 : seconds;
    }

    private static Group group(GroupEntry entry) {
        Description description = entry.description();
        return new Group(
                entry.name(),
                entry.listed().type().toLowerCase(Locale.ROOT),
                description == null ? entry.listed().state() : description.state(),
                entry.isMeasured() ? entry.members() : null,
                description == null ? null : coordinator(description),
                entry.isComplete() ? Long.toString(entry.records()) : null,
                entry.isMeasured() ? Rounding.tenths(entry.seconds()) : null,
                entry.lags().stream().map(lag -> lag.partition().topic()).distinct().toList(),
                entry.isMirrored());
    }

    private static @Nullable Integer coordinator(Description description) {
        return description.coordinator() < 0 ? null : description.coordinator();
    }

    /**
     * @param unavailable the group's partitions whose lag is unknown
     * @param entry the group in the last snapshot, which has its rates and durations; null without
     *     one
     * @param nowMs when the lags were measured
     */
    static GroupDetail detail(
            Description group,
            List<Lag> lags,
            List<TopicPartition> unavailable,
            Map<TopicPartition, Long> committed,
            @Nullable GroupEntry entry,
            Predicate<String> isMirrored,
            long nowMs) {
        Finding finding = entry == null ? null : GroupFindings.of(entry);
        Map<TopicPartition, String> owners = new HashMap<>();
        Map<String, Member> members = new TreeMap<>();
        for (GroupAdmin.Member member : group.members()) {
            Map<String, List<Integer>> assigned = new TreeMap<>();
            for (TopicPartition partition : member.assigned()) {
                owners.put(partition, member.id());
                assigned.computeIfAbsent(partition.topic(), _ -> new ArrayList<>())
                        .add(partition.partition());
            }
            assigned.values().forEach(partitions -> partitions.sort(Comparator.naturalOrder()));
            members.put(
                    member.id(),
                    new Member(
                            member.clientId(),
                            member.clientHost(),
                            member.instanceId(),
                            assigned,
                            member.tasks()));
        }
        List<Position> positions = new ArrayList<>();
        lags.forEach(
                lag -> positions.add(position(lag, owners.get(lag.partition()), entry, nowMs)));
        for (TopicPartition each : unavailable) {
            String offset = Objects.toString(committed.get(each), null);
            positions.add(
                    new Position(
                            each.topic(),
                            each.partition(),
                            offset,
                            null,
                            null,
                            null,
                            null,
                            owners.get(each),
                            null));
        }
        return new GroupDetail(
                group.group(),
                group.type().toLowerCase(Locale.ROOT),
                group.state(),
                group.epoch() < 0 ? null : group.epoch(),
                coordinator(group),
                group.assignor(),
                members,
                positions,
                finding == null ? null : finding.problem(),
                entry == null ? null : Rounding.tenths(entry.readPerS()),
                entry == null ? null : Rounding.tenths(entry.writtenPerS()),
                entry != null && entry.isMeasured(),
                unavailable.isEmpty(),
                false,
                positions.stream()
                        .map(Position::topic)
                        .distinct()
                        .filter(topic -> !group.hasHadMembers() && isMirrored.test(topic))
                        .toList());
    }

    private static Position position(
            Lag lag, @Nullable String member, @Nullable GroupEntry entry, long nowMs) {
        Long committed = lag.committed();
        boolean isStuck = entry != null && entry.isStuck(lag);
        return new Position(
                lag.partition().topic(),
                lag.partition().partition(),
                committed == null ? null : Long.toString(committed),
                Long.toString(lag.startOffset()),
                Long.toString(lag.endOffset()),
                Long.toString(lag.records()),
                Rounding.tenths(lag.seconds(nowMs)),
                member,
                entry != null && isStuck ? entry.stalledSinceMs(lag) : null);
    }
}

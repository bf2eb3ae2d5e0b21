package io.taffrail.gateway.coordinator.group.share;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Turn;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupMembership;
import io.taffrail.gateway.coordinator.group.GroupType;
import io.taffrail.gateway.coordinator.group.RecentRebalances;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Member;
import io.taffrail.gateway.coordinator.group.share.ShareEntry.Topic;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The members and topics of one share group. */
public final class ShareGroup implements GroupMembership {

    final String id;
    final Map<String, Member> members = new TreeMap<>();
    List<Topic> topics = List.of();
    int epoch;

    ShareGroup(String id) {
        this.id = id;
    }

    /** The error for a request that expects another type of group. */
    public Rejection mismatch(ErrorCode reason) {
        return new Rejection(
                reason,
                "group " + id + " is a share group: use a share consumer or another group id");
    }

    public List<UUID> topicIds() {
        return topics.stream().map(Topic::id).toList();
    }

    /** Whether partition leaders may have progress of this group. */
    public boolean hasTopics(MetadataImage image) {
        return topics.stream().anyMatch(each -> image.topic(each.id()) != null);
    }

    ShareRequest.Description describe() {
        return new ShareRequest.Description(state(), epoch, new TreeMap<>(members), topics);
    }

    @Override
    public GroupType type() {
        return GroupType.SHARE;
    }

    @Override
    public String state() {
        return hasMembers() ? "Stable" : "Empty";
    }

    @Override
    public String protocolType() {
        return "share";
    }

    @Override
    public int memberCount() {
        return members.size();
    }

    @Override
    public long rebalances() {
        return 0;
    }

    @Override
    public RecentRebalances recentRebalances() {
        return new RecentRebalances();
    }

    @Override
    public Set<TopicPartition> assigned(MetadataImage image) {
        return Set.of();
    }

    /** A share group does not expire with its members, because its workers need not be members. */
    @Override
    public long emptySinceMs() {
        return Long.MAX_VALUE / 2;
    }

    @Override
    public Rejection validateCommit(
            String memberId, @Nullable String instanceId, int generation, boolean isTransactional) {
        return mismatch(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Override
    public @Nullable Rejection validateFetch(@Nullable String memberId, int memberEpoch) {
        return null;
    }

    @Override
    public void onCommit(String memberId, Turn<GroupEntry> turn) {}

    @Override
    public boolean isSubscribedTo(String topic) {
        return members.values().stream().anyMatch(member -> member.topicNames().contains(topic));
    }

    @Override
    public void erase(Turn<GroupEntry> turn) {
        turn.write(new ShareEntry.Topics(id, null));
        turn.write(new ShareEntry.Epoch(id, null));
    }

    void setEpoch(int next) {
        epoch = next;
    }

    void setTopics(List<Topic> next) {
        topics = next;
    }
}

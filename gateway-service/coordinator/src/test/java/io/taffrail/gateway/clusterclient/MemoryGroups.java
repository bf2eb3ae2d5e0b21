package io.taffrail.gateway.clusterclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.GroupCalls.Heartbeat;
import io.taffrail.gateway.clusterclient.GroupCalls.HeartbeatResponse;
import io.taffrail.kernel.fault.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupResponseData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.utils.Utils;

/**
 * Prepares and inspects the consumer groups of a {@link MemoryCluster}. Every call waits for its
 * response.
 */
public final class MemoryGroups {
    private final MemoryCluster cluster;
    private final AtomicInteger rejectedCommits = new AtomicInteger();
    private volatile boolean isLoading;

    public MemoryGroups(MemoryCluster cluster) {
        this.cluster = cluster;
        cluster.startCoordinators();
        cluster.intercept(
                OffsetCommitRequestData.class,
                (request, onward) -> {
                    if (!isLoading) {
                        return onward.get();
                    }
                    rejectedCommits.incrementAndGet();
                    return MemoryFaults.rejection(request, ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
                });
    }

    /** While set, commits are rejected as by a coordinator that is loading. */
    public void load(boolean isLoading) {
        this.isLoading = isLoading;
    }

    /** The number of commits that were rejected while loading. */
    public int rejectedCommits() {
        return rejectedCommits.get();
    }

    public Map<TopicPartition, Long> committed(String group) {
        return cluster.result(() -> cluster.linked().groupDirectory().offsets(group));
    }

    public int memberCount(String group) {
        return members(group).size();
    }

    private List<GroupAdmin.Member> members(String group) {
        return cluster.loops
                .join(cluster.linked().groupDirectory().describe(group))
                .fold(
                        GroupAdmin.Description::members,
                        why -> {
                            assertThat(why.reason()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
                            return List.of();
                        });
    }

    /** Removes all members, as their session timeout would. */
    public void fence(String group) {
        members(group)
                .forEach(member ->
                        heartbeat(
                                new Heartbeat(
                                        group,
                                        member.id(),
                                        GroupCalls.LEAVING,
                                        0,
                                        List.of(),
                                        null)));
    }

    public HeartbeatResponse heartbeat(Heartbeat heartbeat) {
        return cluster.result(() -> cluster.linked().groups().heartbeat(heartbeat));
    }

    /**
     * @param memberEpoch -1 for a client that is not a member
     */
    public CompletableFuture<?> commit(
            String group, String memberId, int memberEpoch, Map<TopicPartition, Long> nextOffsets) {
        return CompletableFuture.completedFuture(
                cluster.result(() ->
                        cluster.linked()
                                .groups()
                                .commit(group, memberId, memberEpoch, nextOffsets)));
    }

    public void delete(String group) {
        cluster.result(() -> cluster.linked().groupDirectory().delete(group));
    }

    public void deleteOffsets(String group, List<TopicPartition> partitions) {
        cluster.result(() -> cluster.linked().groupDirectory().deleteOffsets(group, partitions));
    }

    /**
     * Creates a classic group whose only member reads partition 0 of each topic.
     *
     * @return the member's id
     */
    public String joinClassic(String group, List<String> topics) {
        var join =
                new JoinGroupRequestData()
                        .setGroupId(group)
                        .setProtocolType("consumer")
                        .setSessionTimeoutMs(1_800_000)
                        .setRebalanceTimeoutMs(60_000);
        ByteBuffer subscription =
                ConsumerProtocol.serializeSubscription(
                        new ConsumerPartitionAssignor.Subscription(topics));
        join.protocols()
                .add(
                        new JoinGroupRequestData.JoinGroupRequestProtocol()
                                .setName("range")
                                .setMetadata(Utils.toArray(subscription)));
        String memberId = cluster.sendToGateway(join, JoinGroupResponseData.class).memberId();
        var joined = cluster.sendToGateway(join.setMemberId(memberId), JoinGroupResponseData.class);
        ByteBuffer assignment =
                ConsumerProtocol.serializeAssignment(
                        new ConsumerPartitionAssignor.Assignment(
                                topics.stream()
                                        .map(topic ->
                                                new org.apache.kafka.common.TopicPartition(
                                                        topic, 0))
                                        .toList()));
        var sync =
                new SyncGroupRequestData()
                        .setGroupId(group)
                        .setMemberId(memberId)
                        .setGenerationId(joined.generationId())
                        .setProtocolType("consumer")
                        .setProtocolName("range");
        sync.assignments()
                .add(
                        new SyncGroupRequestData.SyncGroupRequestAssignment()
                                .setMemberId(memberId)
                                .setAssignment(Utils.toArray(assignment)));
        assertThat(cluster.sendToGateway(sync, SyncGroupResponseData.class).errorCode()).isZero();
        return memberId;
    }
}

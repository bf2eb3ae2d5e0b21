package io.taffrail.gateway.coordinator.group.streams;

import static io.taffrail.gateway.coordinator.group.topology.TaskRole.ACTIVE;
import static io.taffrail.gateway.coordinator.group.topology.TaskRole.STANDBY;

import io.taffrail.gateway.coordinator.Rehearsal;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.api.StreamsHeartbeatReader;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;

/** A member that behaves like a thread of Kafka Streams. */
public final class StreamThread {
    private final Rehearsal<GroupRequest<?>, GroupEntry> shard;

    /** The fields of its joins, which a test can change. */
    public final StreamsGroupHeartbeatRequestData identity;

    int epoch;
    PartitionSet tasks = PartitionSet.EMPTY;
    private int endpointsEpoch = -1;

    /** Its topology reads the topic, and has the changelog {@code log}. */
    public StreamThread(
            Rehearsal<GroupRequest<?>, GroupEntry> shard,
            String group,
            String id,
            String process,
            String topic) {
        this.shard = shard;
        var topology = new StreamsGroupHeartbeatRequestData.Topology();
        topology.subtopologies()
                .add(
                        new Subtopology()
                                .setSubtopologyId("0")
                                .setSourceTopics(List.of(topic))
                                .setStateChangelogTopics(List.of(new TopicInfo().setName("log"))));
        identity =
                new StreamsGroupHeartbeatRequestData()
                        .setGroupId(group)
                        .setMemberId(id)
                        .setProcessId(process)
                        .setRebalanceTimeoutMs(10_000)
                        .setTopology(topology);
    }

    Subtopology subtopology() {
        return identity.topology().subtopologies().getFirst();
    }

    public Requested<StreamsHeartbeatResult> join() {
        epoch = 0;
        tasks = PartitionSet.EMPTY;
        return beat();
    }

    /** Reports its tasks, and takes those of the response. */
    public Requested<StreamsHeartbeatResult> beat() {
        var response = send(epoch);
        response.future()
                .join()
                .accept(
                        result -> {
                            epoch = result.memberEpoch();
                            endpointsEpoch = result.endpointsEpoch();
                            tasks = Objects.requireNonNullElse(result.tasks(), tasks);
                        },
                        _ -> {});
        return response;
    }

    /** Ignores the response. */
    public Requested<StreamsHeartbeatResult> send(int memberEpoch) {
        var request =
                identity.duplicate()
                        .setMemberEpoch(memberEpoch)
                        .setEndpointInformationEpoch(endpointsEpoch)
                        .setActiveTasks(ids(ACTIVE))
                        .setStandbyTasks(ids(STANDBY))
                        .setWarmupTasks(List.of());
        if (memberEpoch != 0) {
            request.setTopology(null);
        }
        return new Requested<>(
                StreamsHeartbeatReader.read(request, "client", "/host")
                        .thenRequest(beat -> shard.ask(beat).future()));
    }

    private List<TaskIds> ids(TaskRole role) {
        return role.list(
                tasks,
                (id, partitions) -> new TaskIds().setSubtopologyId(id).setPartitions(partitions));
    }

    List<Integer> active() {
        return tasks.partitions(ACTIVE.key("0"));
    }

    List<Integer> standby() {
        return tasks.partitions(STANDBY.key("0"));
    }
}

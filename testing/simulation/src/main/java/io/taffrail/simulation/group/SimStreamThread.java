package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.MemberHeartbeat;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeat;
import io.taffrail.gateway.coordinator.group.streams.StreamsHeartbeatResult;
import io.taffrail.gateway.coordinator.group.topology.TaskRole;
import io.taffrail.gateway.coordinator.group.topology.Topology;
import io.taffrail.gateway.coordinator.group.topology.TopologyChecks;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.Subtopology;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue.TopicInfo;
import org.jspecify.annotations.Nullable;

/**
 * A member of a streams group. Like Kafka Streams, it reports its tasks only after a change or an
 * error.
 */
final class SimStreamThread implements SimConsumer {
    static final String CHANGELOG = "orders-changelog";
    private static final long MS = 1_000_000;
    private static final int REBALANCE_MS = 5_000;
    private static final Topology TOPOLOGY = topology();

    private final String id;
    private final String processId;
    private final SimProcess process;
    private final SimGroupCalls calls;
    private final SimConsumption reading;
    private final GroupChecker checker;
    private MetadataImage image = MetadataImage.EMPTY;
    private PartitionSet tasks = PartitionSet.EMPTY;
    private int epoch;
    private boolean isReported;
    private boolean isLeaving;

    SimStreamThread(
            int address,
            SimScheduler scheduler,
            SimNetwork network,
            Function<Integer, @Nullable SimGroupGateway> gateways,
            Random random,
            GroupChecker checker) {
        this.id = "thread-" + address;
        this.processId = "process-" + address / 2;
        this.process = new SimProcess(scheduler);
        this.calls =
                new SimGroupCalls(address, id, process, scheduler, network, () -> image, gateways);
        this.checker = checker;
        this.reading = new SimConsumption(calls, process, random, checker, () -> id, () -> epoch);
    }

    private static Topology topology() {
        var only =
                new Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(List.of(SimOwnership.ORDERS))
                        .setStateChangelogTopics(List.of(new TopicInfo().setName(CHANGELOG)));
        return TopologyChecks.validated(
                new StreamsGroupTopologyValue().setSubtopologies(List.of(only)));
    }

    @Override
    public void onMetadata(MetadataImage next) {
        process.run(() -> image = next);
    }

    @Override
    public void start() {
        reading.start();
        process.after(MS, this::heartbeat);
    }

    @Override
    public SimProcess process() {
        return process;
    }

    @Override
    public Set<TopicPartition> owned() {
        return reading.owned();
    }

    @Override
    public void leave() {
        isLeaving = true;
    }

    private void heartbeat() {
        if (isLeaving) {
            checker.watch(
                    reading.revoke(owned())
                            .thenCompose(_ -> send(MemberHeartbeat.LEAVE))
                            .thenRun(process::kill));
        } else {
            checker.watch(
                    send(epoch)
                            .thenAccept(
                                    response -> response.accept(this::onResult, this::onRejected)));
        }
    }

    private CompletableFuture<CallResult<StreamsHeartbeatResult>> send(int memberEpoch) {
        Topology topology = memberEpoch == MemberHeartbeat.JOIN ? TOPOLOGY : null;
        return calls.send(
                new StreamsHeartbeat(
                        SimMember.GROUP,
                        id,
                        memberEpoch,
                        null,
                        null,
                        id,
                        "/host",
                        REBALANCE_MS,
                        topology,
                        isReported ? null : tasks,
                        processId,
                        null,
                        null,
                        null,
                        null,
                        0,
                        false));
    }

    private void onResult(StreamsHeartbeatResult result) {
        epoch = result.memberEpoch();
        PartitionSet next = Objects.requireNonNullElse(result.tasks(), tasks);
        isReported = next.equals(tasks);
        if (isReported) {
            process.after(result.heartbeatIntervalMs() * MS, this::heartbeat);
            return;
        }
        checker.watch(
                reading.revoke(inputs(tasks.minus(next)))
                        .thenRun(() -> {
                            reading.assign(inputs(next.minus(tasks)));
                            tasks = next;
                            heartbeat();
                        }));
    }

    private static Set<TopicPartition> inputs(PartitionSet tasks) {
        return tasks.partitions(TaskRole.ACTIVE.key("0")).stream()
                .map(p -> new TopicPartition(SimOwnership.ORDERS, p))
                .collect(Collectors.toSet());
    }

    private void onRejected(Rejection why) {
        switch (why.reason()) {
            case UNKNOWN_MEMBER_ID, FENCED_MEMBER_EPOCH -> {
                reading.lose(owned());
                tasks = PartitionSet.EMPTY;
                epoch = MemberHeartbeat.JOIN;
            }
            case COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    NETWORK_EXCEPTION -> {}
            default -> throw new Violation("%s cannot be a member: %s", this, why);
        }
        isReported = false;
        process.after(100 * MS, this::heartbeat);
    }

    @Override
    public String toString() {
        return id + "@" + epoch + " " + (process.isAlive() ? owned() : "dead");
    }
}

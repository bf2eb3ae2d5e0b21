package io.taffrail.bench.conformance;

import io.taffrail.bench.conformance.TransactionSequence.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;

/**
 * A seeded sequence in which five threads of three instances join a streams group, reconcile,
 * commit, leave and send invalid heartbeats.
 */
final class StreamsSequence {
    private static final int STEPS = 60;
    private static final int THREADS = 5;

    private final Connections connections;
    private final Node coordinator;
    private final String prefix;
    private final int seed;
    private final Random random;
    private final List<Step> steps = new ArrayList<>();

    /** The next regular heartbeat of each thread, with its latest epoch and tasks. */
    private final List<StreamsGroupHeartbeatRequestData> threads = new ArrayList<>();

    StreamsSequence(Connections connections, Node coordinator, String prefix, int seed) {
        this.connections = connections;
        this.coordinator = coordinator;
        this.prefix = prefix;
        this.seed = seed;
        this.random = new Random(seed);
    }

    List<Step> run() {
        for (int i = 0; i < THREADS; i++) {
            threads.add(started(i));
        }
        join(0);
        // Kafka forgets the task offsets and partition counts of the join that creates a group.
        join(0);
        for (int i = 0; i < STEPS; i++) {
            step(random.nextInt(2 + seed % (THREADS - 1)));
        }
        describe();
        for (var thread : threads) {
            send("leave", thread, request -> request.setMemberEpoch(-1));
        }
        describe();
        return steps;
    }

    /** The assignor breaks ties in the order of a hash table, in which these ids never collide. */
    private StreamsGroupHeartbeatRequestData started(int number) {
        boolean wasFirstId =
                number < threads.size() && threads.get(number).memberId().startsWith("a");
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(prefix + seed)
                .setMemberId((wasFirstId ? "q" : "a") + number)
                .setInstanceId(number == 1 ? "static" : null)
                .setEndpointInformationEpoch(-1)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    private void step(int number) {
        var thread = threads.get(number);
        if (thread.memberEpoch() == 0) {
            join(number);
            return;
        }
        switch (random.nextInt(16)) {
            case 0 -> {
                int epoch = thread.instanceId() != null && random.nextBoolean() ? -2 : -1;
                send(
                        "leave",
                        thread,
                        request ->
                                request.setMemberEpoch(epoch)
                                        .setShutdownApplication(seed % 7 == 0));
                threads.set(number, started(number));
            }
            case 1 -> {
                if (thread.instanceId() == null) {
                    join(number);
                }
            }
            case 2 ->
                    send(
                            "other epoch",
                            thread,
                            request ->
                                    request.setMemberEpoch(
                                            Math.max(
                                                    1,
                                                    request.memberEpoch()
                                                            + 1
                                                            - random.nextInt(4))));
            case 3, 4 ->
                    send(
                            "no tasks",
                            thread,
                            request ->
                                    request.setActiveTasks(null)
                                            .setStandbyTasks(null)
                                            .setWarmupTasks(null));
            // Kafka loses the target of a static member when it rejects an impostor.
            case 5 -> invalid(thread.instanceId() == null ? number : 0);
            case 6, 7 -> commit(thread);
            case 8 -> describe();
            default -> send("heartbeat", thread, _ -> {});
        }
    }

    private void join(int number) {
        send("join", threads.get(number), request -> asJoin(request, number));
    }

    /**
     * Returns the first subtopology. Every tenth group lacks a source, and another has sources that
     * cannot be joined.
     */
    private Subtopology asJoin(StreamsGroupHeartbeatRequestData request, int number) {
        var first =
                new Subtopology()
                        .setSubtopologyId("0")
                        .setSourceTopics(
                                List.of(
                                        prefix + "in",
                                        prefix + (seed % 10 == 0 ? "missing" : "side")))
                        .setRepartitionSinkTopics(List.of(prefix + "repartition"));
        var second =
                new Subtopology()
                        .setSubtopologyId("1")
                        .setRepartitionSourceTopics(
                                List.of(new TopicInfo().setName(prefix + "repartition")))
                        .setStateChangelogTopics(
                                List.of(new TopicInfo().setName(prefix + "changelog")));
        String process = "p" + number % 3;
        if (seed % 10 == 5) {
            first.copartitionGroups()
                    .add(new CopartitionGroup().setSourceTopics(List.of((short) 0, (short) 1)));
        } else if (seed % 10 == 1) {
            request.setUserEndpoint(new Endpoint().setHost(process).setPort(80));
        }
        var state =
                new StreamsGroupHeartbeatRequestData.TaskOffset()
                        .setSubtopologyId("1")
                        .setPartition(random.nextInt(4))
                        .setOffset(number);
        request.setMemberEpoch(0)
                .setProcessId(process)
                .setRebalanceTimeoutMs(60_000)
                .setClientTags(List.of())
                .setTaskOffsets(List.of(state))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setTopology(
                        new StreamsGroupHeartbeatRequestData.Topology()
                                .setSubtopologies(List.of(first, second)));
        return first;
    }

    private void invalid(int number) {
        int kind = random.nextInt(10);
        send(
                "invalid " + kind,
                threads.get(number),
                request -> {
                    switch (kind) {
                        case 0 -> request.setMemberId("stranger");
                        case 1 -> request.setMemberEpoch(-3);
                        case 2 -> request.setStandbyTasks(null);
                        case 3 -> request.setGroupId(prefix + "unknown");
                        case 4 ->
                                request.setActiveTasks(
                                        List.of(
                                                new TaskIds()
                                                        .setSubtopologyId("0")
                                                        .setPartitions(List.of(9))));
                        case 5 -> request.setMemberEpoch(0);
                        case 6 -> asJoin(request, number).setSourceTopicRegex(List.of("in.*"));
                        case 7 ->
                                asJoin(request, number)
                                        .setSourceTopics(List.of("__consumer_offsets"));
                        case 8 ->
                                asJoin(request, number)
                                        .setStateChangelogTopics(
                                                List.of(
                                                        new TopicInfo()
                                                                .setName("sized")
                                                                .setPartitions(2)));
                        default ->
                                asJoin(request.setMemberId("updated"), number)
                                        .setSubtopologyId("2");
                    }
                });
    }

    /**
     * The result has the thread's tasks after the response, because a server may repeat unchanged
     * ones.
     */
    private void send(
            String what,
            StreamsGroupHeartbeatRequestData thread,
            Consumer<StreamsGroupHeartbeatRequestData> change) {
        var request = thread.duplicate();
        change.accept(request);
        var response =
                (StreamsGroupHeartbeatResponseData)
                        connections.send(coordinator, request, seed % 2).data();
        String asked = "%s %s@%d".formatted(what, request.memberId(), request.memberEpoch());
        if (response.errorCode() != 0) {
            add(asked, Errors.forCode(response.errorCode()));
            return;
        }
        thread.setMemberEpoch(response.memberEpoch());
        if (response.activeTasks() != null) {
            thread.setActiveTasks(owned(response.activeTasks()))
                    .setStandbyTasks(owned(response.standbyTasks()));
        }
        add(
                asked,
                List.of(
                        response.memberEpoch(),
                        names(thread.activeTasks()),
                        names(thread.standbyTasks()),
                        response.status().stream().map(each -> each.statusCode()).toList(),
                        endpoints(response)));
    }

    private static List<TaskIds> owned(List<StreamsGroupHeartbeatResponseData.TaskIds> tasks) {
        return tasks.stream()
                .map(each ->
                        new TaskIds()
                                .setSubtopologyId(each.subtopologyId())
                                .setPartitions(each.partitions()))
                .toList();
    }

    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .map(each -> each.subtopologyId() + each.partitions())
                .sorted()
                .toList();
    }

    private static Map<String, Set<Integer>> endpoints(StreamsGroupHeartbeatResponseData response) {
        Map<String, Set<Integer>> served = new TreeMap<>();
        if (response.partitionsByUserEndpoint() == null) {
            return served;
        }
        for (var each : response.partitionsByUserEndpoint()) {
            String host = each.userEndpoint().host();
            for (var topic : each.activePartitions()) {
                served.computeIfAbsent(host + ":" + topic.topic(), _ -> new TreeSet<>())
                        .addAll(topic.partitions());
            }
            for (var topic : each.standbyPartitions()) {
                served.computeIfAbsent(host + "~" + topic.topic(), _ -> new TreeSet<>())
                        .addAll(topic.partitions());
            }
        }
        return served;
    }

    private void commit(StreamsGroupHeartbeatRequestData thread) {
        // Kafka forgets the assignment epochs of a static member that leaves.
        int epoch =
                thread.instanceId() != null
                        ? thread.memberEpoch()
                        : Math.max(1, thread.memberEpoch() + 1 - random.nextInt(5));
        var partition =
                new OffsetCommitRequestData.OffsetCommitRequestPartition()
                        .setPartitionIndex(random.nextInt(4));
        var topic =
                new OffsetCommitRequestData.OffsetCommitRequestTopic()
                        .setName(prefix + "repartition")
                        .setPartitions(List.of(partition));
        var request =
                new OffsetCommitRequestData()
                        .setGroupId(thread.groupId())
                        .setMemberId(thread.memberId())
                        .setGenerationIdOrMemberEpoch(epoch)
                        .setTopics(List.of(topic));
        add(
                "commit %s@%d 1_%d".formatted(thread.memberId(), epoch, partition.partitionIndex()),
                connections.send(coordinator, request, 9).errorCounts().keySet());
    }

    private void describe() {
        var request = new StreamsGroupDescribeRequestData().setGroupIds(List.of(prefix + seed));
        var group =
                ((StreamsGroupDescribeResponseData)
                                connections.send(coordinator, request, seed % 2).data())
                        .groups()
                        .getFirst();
        var members =
                group.members().stream()
                        .map(each -> each.memberId() + "@" + each.memberEpoch())
                        .sorted()
                        .toList();
        var changelog =
                group.topology().subtopologies().getLast().stateChangelogTopics().getFirst();
        add(
                "describe",
                List.of(
                        group.groupState(),
                        group.groupEpoch(),
                        group.assignmentEpoch(),
                        members,
                        changelog.partitions()));
    }

    private void add(String request, Object result) {
        steps.add(new Step(request, result.toString().replace(prefix, "").replace(" ", "")));
    }
}

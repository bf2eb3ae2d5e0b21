package io.taffrail.gateway.coordinator.group.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.Growth;
import io.taffrail.gateway.coordinator.Rehearsal;
import io.taffrail.gateway.coordinator.Rehearsal.Requested;
import io.taffrail.gateway.coordinator.api.StreamsHeartbeatReader;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.assign.PartitionSet;
import io.taffrail.gateway.coordinator.group.consumer.Heartbeat;
import io.taffrail.gateway.coordinator.group.machine.GroupMachine;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus;
import io.taffrail.gateway.coordinator.group.topology.StreamsStatus.Code;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.TopicCreated;
import io.taffrail.kernel.metadata.MetadataEvent.TopicDeleted;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The rules of streams groups, on one coordinator partition. */
class StreamsGroupTest {
    private static final String GROUP = "app";

    private int standbyCount;
    private int delayMs;
    private MetadataImage image = MetadataImage.EMPTY;
    private final Rehearsal<GroupRequest<?>, GroupEntry> shard = new Rehearsal<>(this::machine);
    private final StreamThread a = thread("a", "A");
    private final StreamThread b = thread("b", "B");

    private GroupMachine machine() {
        return new GroupMachine(
                () -> GroupSettings.DEFAULT,
                _ -> new StreamsSettings(45_000, 5_000, delayMs, standbyCount, 100, List.of()));
    }

    @BeforeEach
    void createTopics() {
        create("in", 4);
        create("log", 4);
    }

    @Test
    void aTaskMovesOnlyAfterItsOwnerHasReleasedIt() {
        a.join();
        assertThat(b.join().value().heartbeatIntervalMs()).isEqualTo(500);
        a.beat();
        b.beat();
        assertThat(a.active()).containsExactly(0, 1);
        assertThat(b.active()).isEmpty();

        a.beat();
        assertThat(b.beat().value().heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(b.active()).containsExactly(2, 3);
        assertThat(describe().state()).isEqualTo("Stable");
    }

    @Test
    void aTaskChangesItsRoleWithoutBeingClosed() {
        standbyCount = 1;
        a.join();
        b.join();
        a.beat();
        assertThat(a.standby()).containsExactly(2, 3);

        settle(a, b);
        b.send(-1);
        a.beat();
        assertThat(a.active()).containsExactly(0, 1, 2, 3);
        assertThat(a.standby()).isEmpty();
    }

    @Test
    void aLostResponseIsRepeatedEvenIfItPromotedStandbys() {
        standbyCount = 1;
        settle(a, b);
        b.send(-1);
        a.send(a.epoch);

        a.beat();
        assertThat(a.active()).hasSize(4);
    }

    @Test
    void aMemberThatDoesNotRevokeIsRemovedAfterATakeoverAndCanJoinAgain() {
        a.join();
        b.join();
        a.send(a.epoch);
        shard.reload();
        shard.advance(10_000);
        b.beat();

        assertThat(b.active()).hasSize(4);
        assertThat(a.beat().rejection()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(a.join().value().memberEpoch()).isGreaterThan(b.epoch);
    }

    @Test
    void aLateCommitCountsOnlyForATaskThatHasNotMoved() {
        a.join();
        int earlier = a.epoch;
        settle(a, b);
        shard.reload();

        assertThat(commit("a", earlier, 0).value().rejections()).containsOnlyNulls();
        assertThat(commit("a", earlier, 3).rejection()).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(commit("", -1, 0).rejection()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void afterTheInitialDelayTasksReturnToTheirState() {
        delayMs = 3_000;
        b.identity.setTaskOffsets(List.of(offset(0), offset(3)));
        assertThat(codes(a.join())).containsExactly(Code.ASSIGNMENT_DELAYED);
        b.join();
        shard.advance(3_000);
        settle(a, b);

        assertThat(b.active()).containsExactly(0, 3);
    }

    @Test
    void aStaticMemberReturnsWithoutARebalance() {
        a.identity.setInstanceId("one");
        settle(a, b);
        int epoch = describe().epoch();
        StreamThread next = thread("a2", "A");
        next.identity.setInstanceId("one");
        assertThat(next.join().rejection()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID);

        a.send(-2);
        next.join();
        assertThat(next.tasks).isEqualTo(a.tasks);
        assertThat(describe().epoch()).isEqualTo(epoch);
        assertThat(a.beat().rejection()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void theStatusFollowsTheTopics() {
        delete("in");
        delete("log");
        assertThat(codes(a.join())).containsExactly(Code.MISSING_SOURCE_TOPICS);
        assertThat(describe().state()).isEqualTo("NotReady");
        create("in", 3);
        assertThat(
                        a.beat()
                                .value()
                                .plan()
                                .missingTopics()
                                .map(each -> each.name() + each.numPartitions()))
                .containsExactly("log3");
        create("log", 2);
        assertThat(codes(a.beat())).containsExactly(Code.INCORRECTLY_PARTITIONED_TOPICS);
        delete("log");
        create("log", 3);
        assertThat(codes(a.beat())).isEmpty();
        assertThat(a.active()).hasSize(3);
    }

    @Test
    void endpointsAreSentAgainAfterAChangeOrATakeover() {
        a.identity.setUserEndpoint(new Endpoint().setHost("a"));
        b.identity.setUserEndpoint(new Endpoint().setHost("b"));
        settle(a, b);
        assertThat(a.beat().value().endpoints()).isNull();
        shard.reload();
        assertThat(a.beat().value().endpoints()).hasSize(2);
        b.send(-1);
        assertThat(a.beat().value().endpoints())
                .extracting(each -> each.active())
                .containsExactly(Map.of("in", List.of(0, 1, 2, 3)));
    }

    @Test
    void aShutdownLastsUntilTheGroupIsEmpty() {
        settle(a, b);
        b.identity.setShutdownApplication(true);
        b.send(-1);
        assertThat(codes(a.beat())).containsExactly(Code.SHUTDOWN_APPLICATION);
        a.send(-1);
        assertThat(describe().targetEpoch()).isEqualTo(describe().epoch());
        assertThat(codes(a.join())).isEmpty();
    }

    @Test
    void aShutdownEndsWhenAllStaticMembersHaveStopped() {
        a.identity.setInstanceId("one");
        b.identity.setInstanceId("two");
        settle(a, b);
        b.identity.setShutdownApplication(true);
        b.send(-2);
        a.send(-2);

        assertThat(codes(a.join())).isEmpty();
    }

    @Test
    void aStaticMemberReturnsAfterAnInterruptedReplacement() {
        a.identity.setInstanceId("one");
        a.join();
        a.send(-2);
        shard.machine().replay(new StreamsEntry.MemberAssigned(GROUP, "a", null));
        b.identity.setInstanceId("one");
        b.join();

        assertThat(b.active()).hasSize(4);
    }

    @Test
    void theFirstTasksNeedMemoryAndLaterOffsetsAreLimitedInstead() {
        delayMs = 3_000;
        a.join();
        a.identity.setTaskOffsets(IntStream.range(0, 100).mapToObj(p -> offset(p)).toList());
        var beat =
                StreamsHeartbeatReader.read(
                        a.identity.duplicate().setTopology(null).setMemberEpoch(1), "", "");
        assertThat(beat.<Growth>fold(shard.machine()::growth, _ -> null)).isNotNull();

        shard.advance(3_000);
        settle(a);
        assertThat(beat.<Growth>fold(shard.machine()::growth, _ -> null)).isNull();
        assertThat(describe().members().getFirst().offsets()).hasSize(8);
    }

    @Test
    void anInvalidOrOversizedTopologyChangesNothing() {
        List<Consumer<Subtopology>> faults =
                List.of(
                        each -> each.setSubtopologyId("x".repeat(16)),
                        each -> each.setSourceTopics(List.of()),
                        each -> each.setSourceTopics(List.of("in", "in")),
                        each -> each.setSourceTopics(List.of("a b")),
                        each -> each.setSourceTopics(List.of("__consumer_offsets")),
                        each ->
                                each.setSourceTopics(
                                        IntStream.range(0, 10_001).mapToObj(i -> "t" + i).toList()),
                        each -> each.stateChangelogTopics().getFirst().setPartitions(4),
                        each ->
                                each.copartitionGroups()
                                        .add(
                                                new CopartitionGroup()
                                                        .setSourceTopics(List.of((short) 1))),
                        each ->
                                each.repartitionSourceTopics()
                                        .add(new TopicInfo().setName("never-written")),
                        each ->
                                each.setStateChangelogTopics(List.of())
                                        .repartitionSourceTopics()
                                        .add(
                                                new TopicInfo()
                                                        .setName("wide")
                                                        .setPartitions(Integer.MAX_VALUE)));
        for (var fault : faults) {
            StreamThread member = thread("m", "M");
            fault.accept(member.subtopology());
            assertThat(member.join().rejection())
                    .as("fault %d", faults.indexOf(fault))
                    .isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
        }
        shard.takeNone(StreamsEntry.TopologySet.class::isInstance);

        assertThat(a.join().rejection()).isEqualTo(ErrorCode.STREAMS_INVALID_TOPOLOGY);
        assertThat(shard.log()).isEmpty();
    }

    @Test
    void aTopologyCountsAsMemoryUntilItsGroupExpires() {
        a.subtopology().setSourceTopics(IntStream.range(0, 1_000).mapToObj(i -> "t" + i).toList());
        a.identity.setActiveTasks(List.of()).setStandbyTasks(List.of()).setWarmupTasks(List.of());
        Growth growth =
                StreamsHeartbeatReader.read(a.identity, "", "")
                        .fold(shard.machine()::growth, _ -> null);
        a.join();
        shard.reload();
        assertThat(shard.machine().unwrittenBytes())
                .isEqualTo(growth.bytes())
                .isGreaterThan(100_000);

        shard.advance(GroupSettings.DEFAULT.offsetsRetentionMs() + 3_600_000);
        assertThat(shard.machine().unwrittenBytes()).isZero();
    }

    @Test
    void onlyAnEmptyGroupChangesItsTypeAndItsOffsetsRemain() {
        var consumer =
                new Heartbeat(
                        GROUP,
                        "c",
                        0,
                        null,
                        null,
                        1_000,
                        List.of("in"),
                        null,
                        null,
                        PartitionSet.EMPTY,
                        "",
                        "",
                        true);
        a.join();
        commit("a", a.epoch, 0);
        assertThat(shard.ask(consumer).rejection()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        a.send(-1);
        assertThat(shard.ask(consumer).value().assignment().size()).isEqualTo(4);
        assertThat(a.join().rejection()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        shard.advance(45_000);
        a.join();

        assertThat(shard.ask(new OffsetRequest.Fetch(GROUP, "a", a.epoch, null)).value())
                .hasSize(1);
    }

    /** A step's entries can span batches, of which a takeover keeps only the first. */
    @Test
    void everyPrefixOfTheLogLeadsToACompleteAssignment() {
        standbyCount = 1;
        a.identity.setInstanceId("one");
        settle(b, a);
        a.send(-2);
        a.join();
        a.send(-1);
        List<GroupEntry> log = shard.log();
        for (int end = 0; end <= log.size(); end++) {
            GroupMachine loaded = machine();
            log.subList(0, end).forEach(loaded::replay);
            var next = new Rehearsal<GroupRequest<?>, GroupEntry>(() -> loaded);
            next.metadata(image);
            var survivor = new StreamThread(next, GROUP, "b", "B", "in");
            for (int i = 0; i < 12; i++) {
                survivor.beat();
                next.advance(5_000);
            }
            assertThat(survivor.active()).as("%d entries", end).hasSize(4);
        }
    }

    /** Static members also return in other processes. */
    @Test
    void aProcessNeverHasTwoCopiesOfATask() {
        long seed = Long.getLong("seed", 1);
        var random = new Random(seed);
        StreamThread[] threads =
                IntStream.range(0, 6)
                        .mapToObj(i -> thread("m" + i, "P" + i / 2))
                        .toArray(StreamThread[]::new);
        Stream.of(threads).forEach(each -> each.identity.setInstanceId(each.identity.memberId()));
        settle(threads);
        for (int step = 0; step < 5_000; step++) {
            StreamThread member = threads[random.nextInt(threads.length)];
            switch (random.nextInt(20)) {
                case 0 -> standbyCount = random.nextInt(3);
                case 1, 2 -> {
                    member.send(-1 - random.nextInt(2));
                    member.identity.setProcessId("P" + random.nextInt(3));
                    member.epoch = 0;
                    member.tasks = PartitionSet.EMPTY;
                }
                default -> member.beat().value();
            }
            List<String> claims = new ArrayList<>();
            for (StreamThread each : threads) {
                each.active().forEach(p -> claims.add("active " + p));
                each.tasks.forEach((_, p) -> claims.add(each.identity.processId() + " " + p));
            }
            assertThat(claims).as("seed %d, step %d", seed, step).doesNotHaveDuplicates();
        }
        settle(threads);
        assertThat(describe().state()).isEqualTo("Stable");
    }

    private StreamThread thread(String id, String process) {
        return new StreamThread(shard, GROUP, id, process, "in");
    }

    private static void settle(StreamThread... threads) {
        for (int round = 0; round < 6; round++) {
            Stream.of(threads).forEach(each -> each.beat().value());
        }
    }

    private static List<Code> codes(Requested<StreamsHeartbeatResult> response) {
        return response.value().statuses().stream().map(StreamsStatus::code).toList();
    }

    private static StreamsGroupHeartbeatRequestData.TaskOffset offset(int partition) {
        return new StreamsGroupHeartbeatRequestData.TaskOffset()
                .setSubtopologyId("0")
                .setPartition(partition)
                .setOffset(9);
    }

    private StreamsRequest.Description describe() {
        return shard.ask(new StreamsRequest.Describe(GROUP)).value();
    }

    private Requested<OffsetRequest.Results> commit(String member, int epoch, int partition) {
        var offset =
                new OffsetRequest.Offset(
                        new TopicPartition("in", partition), image.topic("in").id(), 7, -1, "");
        return shard.ask(
                new OffsetRequest.Commit(
                        GROUP,
                        member,
                        null,
                        epoch,
                        -1,
                        ErrorCode.GROUP_ID_NOT_FOUND,
                        List.of(offset)));
    }

    private void create(String topic, int count) {
        var partitions =
                IntStream.range(0, count)
                        .mapToObj(p -> PartitionImage.created(p, List.of(1), List.of(1)))
                        .toList();
        change(
                new TopicCreated(
                        new TopicImage(
                                new UUID(1, image.appliedIndex()), topic, false, partitions)));
    }

    private void delete(String topic) {
        change(new TopicDeleted(image.topic(topic).id(), topic));
    }

    private void change(MetadataEvent event) {
        image = image.evolve(event, image.appliedIndex() + 1);
        shard.metadata(image);
    }
}

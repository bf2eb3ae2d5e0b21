package io.taffrail.simulation.cluster;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.broker.queue.state.Snapshot;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.controller.command.ControllerCommand.AlterConfigs;
import io.taffrail.controller.command.ControllerCommand.ConfigEdit;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.command.ControllerCommand.ReassignPartitions;
import io.taffrail.controller.command.ControllerCommand.Reassignment;
import io.taffrail.kernel.config.ShareConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueCounts;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueProblemsResponse.QueueName;
import io.taffrail.protocol.wire.QueueResult;
import io.taffrail.protocol.wire.QueueStateChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted situations of one queue that the random faults do not produce. */
class QueueScenarioTest {

    private static final long MS = 1_000_000;
    private static final String GROUP = "workers";
    private static final long TOKEN = 7;

    private final SimWorld world =
            SimWorld.of(new Random(1), 3, new ClusterChecker(3, 1, 2), false);
    private final SimQueues brokers = new SimQueues(world, _ -> {});
    private QueueKey key;
    private Queues leader;
    private SimProducer producer;

    @BeforeEach
    void produce() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        pass(3_000 * MS);
        create(ClusterChecker.TOPIC);
        producer = new SimProducer(world, 1, 0, true, true, new Random(2));
        produceMore();
        key = new QueueKey(GROUP, world.controllers().image().topic(ClusterChecker.TOPIC).id(), 0);
        leader = leaderOf(ClusterChecker.TOPIC);
    }

    private void produceMore() {
        for (int i = 0; i < 100; i++) {
            producer.write();
            pass(20 * MS);
        }
    }

    @Test
    void onlyTheFirstRequestWaitsForUnavailableState() {
        // The broker cannot create the state topic.

        world.controllers().changeLeader(60_000);
        assertThat(await(send(Action.CREATE, -1, -1)).error().reason())
                .isEqualTo(ErrorCode.OFFSET_NOT_AVAILABLE);

        var second = send(Action.DESCRIBE, -1, -1);
        pass(10 * MS);
        assertThat(second).isDone();
        assertThat(second.join().error().message()).contains(QueueStateTopic.NAME);

        pass(65_000 * MS);
        create(QueueStateTopic.NAME);
        assertThat(await(send(Action.CREATE, -1, -1))).isEqualTo(QueueResult.DONE);
    }

    @Test
    void aMembersFetchEndsWithItsWaitWhileTheQueueLoads() {
        world.controllers().changeLeader(60_000);
        QueueFetch member = memberFetch();
        var done = member.begin(List.of(key));
        var ofGateway = fetch();
        pass(500 * MS);
        assertThat(done).isNotDone();

        member.expire();

        assertThat(done).isCompletedWithValue(List.of());
        assertThat(ofGateway).isNotDone();
    }

    @Test
    void anAbandonedFetchReturnsTheRecordsWhoseLocksWereNotStoredYet() {
        create(QueueStateTopic.NAME);
        await(send(Action.CREATE, -1, -1));
        pass(1_000 * MS);
        QueueFetch member = memberFetch();
        var done = member.begin(List.of(key));
        // The record is locked as soon as it has been read from disk.
        assertThat(
                        LongStream.range(0, 100_000)
                                .anyMatch(_ ->
                                        await(send(Action.DESCRIBE, -1, -1), 1_000)
                                                        .counts()
                                                        .inFlight()
                                                == 1))
                .isTrue();

        member.abandon();

        assertThat(done).isCompletedWithValue(List.of());
        pass(1_000 * MS);
        assertThat(await(fetch())).containsExactly(0L);
    }

    @Test
    void aFetchWhoseLoopDoesNotRunLearnsOfAnotherLeader() {
        int follower =
                partition(ClusterChecker.TOPIC).replicas().stream()
                        .filter(id -> id != partition(ClusterChecker.TOPIC).leader())
                        .findFirst()
                        .orElseThrow();
        var member = new QueueFetch(queuesOf(follower), memberFetch().options, true);
        var done = member.begin(List.of(key));

        member.abandon();

        assertThat(done.join())
                .extracting(each -> each.error().reason())
                .containsExactly(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    private QueueFetch memberFetch() {
        return new QueueFetch(leader, new AcquireOptions("member", 1, true, 1, -1), true);
    }

    @Test
    void aChangeOfTheOrderingAppliesAlthoughWritesNeverPause() {
        create(QueueStateTopic.NAME);
        await(send(Action.CREATE, -1, -1));
        assertThat(work(500)).isPositive();

        world.controllers()
                .propose(
                        new AlterConfigs(
                                ConfigResource.group(GROUP),
                                List.of(
                                        new ConfigEdit(
                                                ShareConfigs.ORDERING,
                                                ConfigEdit.Operation.SET,
                                                "key"),
                                        new ConfigEdit(
                                                ShareConfigs.PAUSED,
                                                ConfigEdit.Operation.SET,
                                                "true")),
                                false),
                        _ -> {});
        work(2_000);

        assertThat(work(500)).isZero();
    }

    @Test
    void deadLettersAreStoredOnceWhileTheirLeaderMoves() {
        String letters = "dlq.orders";
        create(QueueStateTopic.NAME);
        create(letters);
        set(ConfigResource.topic(letters), ShareConfigs.DEAD_LETTER_ENABLE, "true");
        set(ConfigResource.group(GROUP), ShareConfigs.DEAD_LETTER_TOPIC, letters);
        await(send(Action.CREATE, -1, -1));
        int count = 40;

        for (int i = 0; i < count; i++) {
            int next = partition(letters).leader() % 3 + 1;
            var name = new PartitionName(letters, 0);
            var order = new Reassignment(name, List.of(next, next % 3 + 1, (next + 1) % 3 + 1));
            world.controllers().propose(new ReassignPartitions(true, List.of(order)), _ -> {});
            pass(500 * MS);
            var _ = send(Action.REJECT, await(fetch()).getFirst(), -1);
            pass(i * MS / 2);
            world.controllers().propose(new ElectLeaders(false, List.of(name)), _ -> {});
            pass(1_500 * MS);
            assertThat(partition(letters).leader()).isEqualTo(next);
        }

        assertThat(
                        world.broker(partition(letters).leader())
                                .incarnation()
                                .partitions()
                                .find(letters, 0)
                                .view()
                                .highWatermark())
                .isEqualTo(count);
    }

    @Test
    void aQuietQueueCountsNothingUntilItsLogChanges() {
        QueueCounts before = becomeQuiet();
        create("unrelated");
        pass(10_000 * MS);
        assertThat(published()).isSameAs(before);

        produceMore();
        pass(1_500 * MS);
        assertThat(published().ready()).isGreaterThan(before.ready());

        pass(10_000 * MS);
        var _ =
                world.broker(partition(ClusterChecker.TOPIC).leader())
                        .incarnation()
                        .partitions()
                        .find(ClusterChecker.TOPIC, 0)
                        .deleteRecordsBefore(5);
        pass(1_500 * MS);
        assertThat(published().lostOffsets()).isEqualTo(5);
    }

    @Test
    void aLockExpiresInAQuietQueue() {
        becomeQuiet();
        assertThat(await(fetch())).containsExactly(0L);
        pass(29_000 * MS);
        assertThat(published().inFlight()).isEqualTo(1);

        pass(2_500 * MS);
        assertThat(published().inFlight()).isZero();
    }

    @Test
    void aQuietQueueAppliesADelayAndSeesItEnd() {
        QueueCounts before = becomeQuiet();
        set(ConfigResource.group(GROUP), ShareConfigs.DELIVERY_DELAY_MS, "30000");
        assertThat(published().delayed()).isEqualTo(before.ready());

        pass(30_000 * MS);
        assertThat(published()).isEqualTo(before);
    }

    @Test
    void aQuietQueueClosesWhenItsLeaderMoves() {
        becomeQuiet();
        int next = partition(ClusterChecker.TOPIC).leader() % 3 + 1;
        var name = new PartitionName(ClusterChecker.TOPIC, 0);
        var order = new Reassignment(name, List.of(next, next % 3 + 1, (next + 1) % 3 + 1));
        world.controllers().propose(new ReassignPartitions(true, List.of(order)), _ -> {});
        pass(5_000 * MS);
        world.controllers().propose(new ElectLeaders(false, List.of(name)), _ -> {});
        pass(500 * MS);
        assertThat(leader.statuses()).isEmpty();
    }

    @Test
    void aQueueWithoutWorkersReportsAProblemUntilItEnds() {
        String letters = "dlq.orders";
        set(ConfigResource.group(GROUP), ShareConfigs.DEAD_LETTER_TOPIC, letters);
        becomeQuiet();
        assertThat(leader.withProblems()).isEmpty();
        await(send(Action.REJECT, await(fetch()).getFirst(), -1));
        pass(2_000 * MS);
        assertThat(leader.withProblems())
                .containsExactly(new QueueName(ClusterChecker.TOPIC, GROUP));

        create(letters);
        set(ConfigResource.topic(letters), ShareConfigs.DEAD_LETTER_ENABLE, "true");
        pass(2_000 * MS);
        assertThat(leader.withProblems()).isEmpty();
    }

    @Test
    void aRateLimitSavesOneSecondAndIgnoresPassedRecords() {
        set(ConfigResource.group(GROUP), ShareConfigs.RATE_LIMIT, "10");
        becomeQuiet();

        assertThat(finishFor(3_000, Action.ACCEPT)).isBetween(39, 42);
        assertThat(finishFor(1_000, Action.PASS)).isGreaterThan(30);
    }

    private int finishFor(long ms, Action action) {
        int finished = 0;
        for (long endNs = world.scheduler().nowNs() + ms * MS;
                world.scheduler().nowNs() < endNs;
                pass(MS)) {
            var fetch =
                    new QueueFetch(
                            leader,
                            new AcquireOptions(QueueCommand.holder(TOKEN), 1, true, 1, -1),
                            false);
            world.scheduler().after(20 * MS, fetch::expire);
            for (QueueFetch.Result result : await(fetch.begin(List.of(key)))) {
                await(send(action, result.delivery().acquired().ranges().getFirst().first(), -1));
                finished++;
            }
        }
        return finished;
    }

    private QueueCounts becomeQuiet() {
        create(QueueStateTopic.NAME);
        await(send(Action.CREATE, -1, -1));
        pass(10_000 * MS);
        return published();
    }

    /** What the metrics show. A description would wake the queue. */
    private QueueCounts published() {
        return leader.statuses().getFirst().counts();
    }

    private void set(ConfigResource resource, String name, String value) {
        var edit = new ConfigEdit(name, ConfigEdit.Operation.SET, value);
        world.controllers().propose(new AlterConfigs(resource, List.of(edit), false), _ -> {});
        pass(1_000 * MS);
    }

    /** The stored entry is from before the controller was restored from a backup. */
    @ParameterizedTest
    @ValueSource(ints = {0, 3})
    void acknowledgementsAreStoredWhenLeaderEpochsRepeat(int epochsAhead) {
        create(QueueStateTopic.NAME);
        int epoch = partition(ClusterChecker.TOPIC).leaderEpoch() + epochsAhead;
        load(epoch, Snapshot.startingAt(0, LeaderEpochs.EMPTY, 0).toBytes());

        assertThat(await(fetch())).containsExactly(0L);
        assertThat(await(send(Action.ACCEPT, 0, -1))).isEqualTo(QueueResult.DONE);

        assertThat(Snapshot.of(load(epoch + 1, new byte[0])).totals().accepted()).isOne();
    }

    private byte[] load(int leaderEpoch, byte[] initial) {
        var change = new QueueStateChange(key, true, leaderEpoch, 1_000_000, 0, initial);
        var result = await(leaderOf(QueueStateTopic.NAME).store().serve(change));
        assertThat(result.error()).isNull();
        return result.state();
    }

    /** Takes and returns a record every 50 microseconds, and counts the deliveries. */
    private int work(int rounds) {
        List<Long> delivered = new ArrayList<>();
        for (int i = 0; i < rounds; i++) {
            fetch().thenAccept(offsets -> {
                delivered.addAll(offsets);
                offsets.forEach(offset -> send(Action.RETURN, offset, 1));
            });
            pass(MS / 20);
        }
        return delivered.size();
    }

    private CompletableFuture<List<Long>> fetch() {
        var fetch =
                new QueueFetch(
                        leader,
                        new AcquireOptions(QueueCommand.holder(TOKEN), 1, true, 1, -1),
                        false);
        var done = fetch.begin(List.of(key));
        fetch.expire();
        return done.thenApply(results ->
                results.stream()
                        .filter(each -> each.delivery() != null)
                        .map(each -> each.delivery().acquired().ranges().getFirst().first())
                        .toList());
    }

    private CompletableFuture<QueueResult> send(Action action, long offset, long millis) {
        var items = List.of(new Item(0, offset, TOKEN));
        return leader.execute(new QueueCommand(GROUP, key.topicId(), action, millis, null, items))
                .thenApply(List::getFirst);
    }

    private void create(String topic) {
        world.controllers()
                .propose(
                        new CreateTopic(
                                topic,
                                1,
                                3,
                                List.of(),
                                Map.of("min.insync.replicas", "2", "segment.bytes", "1048576")),
                        _ -> {});
        pass(2_000 * MS);
    }

    private PartitionImage partition(String topic) {
        return world.controllers().image().partition(topic, 0);
    }

    private Queues leaderOf(String topic) {
        return queuesOf(partition(topic).leader());
    }

    private Queues queuesOf(int brokerId) {
        return await(
                brokers.<Queues>call(
                        200,
                        new SimProcess(world.scheduler()),
                        brokerId,
                        null,
                        (_, queues) -> completedFuture(queues)));
    }

    private <T> T await(CompletableFuture<T> result) {
        return await(result, MS);
    }

    private <T> T await(CompletableFuture<T> result, long stepNs) {
        for (int i = 0; i < 10_000 && !result.isDone(); i++) {
            pass(stepNs);
        }
        assertThat(result).isDone();
        return result.join();
    }

    private void pass(long ns) {
        boolean[] isOver = {false};
        world.scheduler().after(ns, () -> isOver[0] = true);
        while (!isOver[0]) {
            world.scheduler().step();
            world.checker().check(world.brokers());
        }
    }
}

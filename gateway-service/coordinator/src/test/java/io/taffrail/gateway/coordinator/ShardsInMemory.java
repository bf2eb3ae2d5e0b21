package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.coordinator.api.GroupRecords;
import io.taffrail.gateway.coordinator.group.GroupEntry;
import io.taffrail.gateway.coordinator.group.GroupRequest;
import io.taffrail.gateway.coordinator.group.GroupSettings;
import io.taffrail.gateway.coordinator.group.machine.GroupMachine;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Commit;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Fetch;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Found;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Offset;
import io.taffrail.gateway.coordinator.group.offsets.OffsetRequest.Results;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.ThreadLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;

/** Two gateways and a coordinator partition that either may own, on in-memory logs. */
abstract class ShardsInMemory {

    static final String TOPIC = CoordinatedTopics.CONSUMER_OFFSETS;
    static final TopicPartition SHARD = new TopicPartition(TOPIC, 0);
    static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    static final int ONE = 1000;
    static final int OTHER = 1001;

    final SharedPool memory = new SharedPool(memoryBytes());
    final MemoryCluster cluster = MemoryCluster.forCoordinators();
    final List<ThreadLoop> loops = new ArrayList<>();
    final List<Throwable> broken = new CopyOnWriteArrayList<>();
    final AtomicReference<FaultyMachine.Step> fault = new AtomicReference<>();
    CoordinatorRuntime<GroupRequest<?>, GroupEntry> one;
    CoordinatorRuntime<GroupRequest<?>, GroupEntry> other;

    long memoryBytes() {
        return 1 << 30;
    }

    PartitionReader reader() {
        return cluster;
    }

    Clock clock() {
        return Clock.system();
    }

    @BeforeEach
    void start() {
        cluster.addTopic(TOPIC, 1);
        one = gateway(ONE);
        other = gateway(OTHER);
    }

    @AfterEach
    void stop() {
        loops.forEach(ThreadLoop::close);
        cluster.close();
        assertThat(broken).isEmpty();
    }

    CoordinatorRuntime<GroupRequest<?>, GroupEntry> gateway(int id) {
        return gateway(id, () -> 0);
    }

    CoordinatorRuntime<GroupRequest<?>, GroupEntry> gateway(int id, LongSupplier nodeEpoch) {
        var loop = new ThreadLoop("gateway-" + id, 1_000, Clock.system(), broken::add);
        loops.add(loop);
        var runtime =
                new CoordinatorRuntime<GroupRequest<?>, GroupEntry>(
                        new CoordinatorPorts(
                                id,
                                nodeEpoch,
                                cluster::image,
                                cluster,
                                reader(),
                                cluster::newProducerId,
                                clock(),
                                loop,
                                new Random(id),
                                memory),
                        TOPIC,
                        () ->
                                new FaultyMachine<>(
                                        new GroupMachine(() -> GroupSettings.DEFAULT), fault),
                        new GroupRecords());
        cluster.listen(runtime::follow);
        return runtime;
    }

    /** Assigns the partition to each gateway in turn. Listeners see only the last assignment. */
    void assign(int... gateways) {
        TopicImage topic = Objects.requireNonNull(cluster.image().topic(TOPIC));
        PartitionImage shard = topic.partitions().getFirst();
        for (int gateway : gateways) {
            shard = shard.withCoordinator(gateway);
        }
        cluster.apply(new PartitionChanged(topic.id(), shard, ChangeReason.COORDINATOR_CHANGED));
    }

    static CompletableFuture<CallResult<Object>> requested(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> of, long offset) {
        return ask(of, commitOf(offset));
    }

    static Commit commitOf(long offset) {
        return new Commit(
                "g",
                "",
                null,
                -1,
                -1,
                ErrorCode.ILLEGAL_GENERATION,
                List.of(new Offset(ORDERS, null, offset, -1, null)));
    }

    static CallResult<Results> sent(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> to, long sentAfterNs, long offset)
            throws Exception {
        return requested(to, sentAfterNs, offset).get(10, TimeUnit.SECONDS);
    }

    static CompletableFuture<CallResult<Results>> requested(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> to, long sentAfterNs, long offset) {
        var response = new CompletableFuture<CallResult<Results>>();
        to.submit(0, Call.inOrder(commitOf(offset), response, sentAfterNs));
        return response;
    }

    static CallResult<Object> commit(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> of, long offset) throws Exception {
        return requested(of, offset).get(10, TimeUnit.SECONDS);
    }

    static CompletableFuture<CallResult<Object>> fetched(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> of) {
        return ask(of, new Fetch("g", null, -1, List.of(ORDERS)));
    }

    static long committed(CoordinatorRuntime<GroupRequest<?>, GroupEntry> of) throws Exception {
        return offset(fetched(of).get(10, TimeUnit.SECONDS));
    }

    static long offset(CallResult<Object> response) {
        if (response instanceof CallResult.Success<Object> given
                && given.value() instanceof List<?> found
                && found.getFirst() instanceof Found first) {
            return Objects.requireNonNull(first.offset()).offset();
        }
        throw new AssertionError(response);
    }

    static ErrorCode rejection(CallResult<?> response) {
        if (response instanceof CallResult.Failure<?> rejected) {
            return rejected.rejected().reason();
        }
        throw new AssertionError(response);
    }

    @SuppressWarnings("unchecked") // each test reads only the result type of its own request
    static CompletableFuture<CallResult<Object>> ask(
            CoordinatorRuntime<GroupRequest<?>, GroupEntry> of, GroupRequest<?> request) {
        var response = new CompletableFuture<CallResult<Object>>();
        of.submit(0, Call.of((GroupRequest<Object>) request, response));
        return response;
    }
}

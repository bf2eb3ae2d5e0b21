package io.taffrail.gateway.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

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
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.MemoryCluster;
import io.taffrail.gateway.link.TopicPartition;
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
    final MemoryCluster cluster = new MemoryCluster();
    final List<ThreadLoop> loops = new ArrayList<>();
    final List<Throwable> broken = new CopyOnWriteArrayList<>();
    final AtomicReference<FaultyMachine.Step> fault = new AtomicReference<>();
    ShardRuntime<GroupRequest<?>, GroupEntry> one;
    ShardRuntime<GroupRequest<?>, GroupEntry> other;

    long memoryBytes() {
        return 1 << 30;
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

    ShardRuntime<GroupRequest<?>, GroupEntry> gateway(int id) {
        return gateway(id, () -> 0);
    }

    ShardRuntime<GroupRequest<?>, GroupEntry> gateway(int id, LongSupplier nodeEpoch) {
        var loop = new ThreadLoop("gateway-" + id, 1_000, Clock.system(), broken::add);
        loops.add(loop);
        var runtime =
                new ShardRuntime<GroupRequest<?>, GroupEntry>(
                        new ShardPorts(
                                id,
                                nodeEpoch,
                                cluster::image,
                                cluster,
                                cluster,
                                cluster::newProducerId,
                                Clock.system(),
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

    static CompletableFuture<Answer<Object>> asked(
            ShardRuntime<GroupRequest<?>, GroupEntry> of, long offset) {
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

    static Answer<Results> sent(
            ShardRuntime<GroupRequest<?>, GroupEntry> to, long sentAfterNs, long offset)
            throws Exception {
        return asked(to, sentAfterNs, offset).get(10, TimeUnit.SECONDS);
    }

    static CompletableFuture<Answer<Results>> asked(
            ShardRuntime<GroupRequest<?>, GroupEntry> to, long sentAfterNs, long offset) {
        var answer = new CompletableFuture<Answer<Results>>();
        to.submit(0, Call.inOrder(commitOf(offset), answer, sentAfterNs));
        return answer;
    }

    static Answer<Object> commit(ShardRuntime<GroupRequest<?>, GroupEntry> of, long offset)
            throws Exception {
        return asked(of, offset).get(10, TimeUnit.SECONDS);
    }

    static CompletableFuture<Answer<Object>> fetched(ShardRuntime<GroupRequest<?>, GroupEntry> of) {
        return ask(of, new Fetch("g", null, -1, List.of(ORDERS)));
    }

    static long committed(ShardRuntime<GroupRequest<?>, GroupEntry> of) throws Exception {
        return offset(fetched(of).get(10, TimeUnit.SECONDS));
    }

    static long offset(Answer<Object> answer) {
        if (answer instanceof Answer.Given<Object> given
                && given.value() instanceof List<?> found
                && found.getFirst() instanceof Found first) {
            return Objects.requireNonNull(first.offset()).offset();
        }
        throw new AssertionError(answer);
    }

    static ErrorCode refusal(Answer<?> answer) {
        if (answer instanceof Answer.Refused<?> refused) {
            return refused.rejected().reason();
        }
        throw new AssertionError(answer);
    }

    @SuppressWarnings("unchecked") // each test reads only the result type of its own request
    static CompletableFuture<Answer<Object>> ask(
            ShardRuntime<GroupRequest<?>, GroupEntry> of, GroupRequest<?> request) {
        var answer = new CompletableFuture<Answer<Object>>();
        of.submit(0, Call.of((GroupRequest<Object>) request, answer));
        return answer;
    }
}

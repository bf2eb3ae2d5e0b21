package io.taffrail.gateway.consume;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Timer;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryGroups;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.stream.FeedLimits;
import io.taffrail.gateway.stream.OnReset;
import io.taffrail.gateway.stream.SharedFetches;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A member's waits, in virtual time. */
class MemberTest implements MemberTransport {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    private final MemoryCluster cluster = MemoryCluster.inVirtualTime(Clock.system());
    private final MemoryGroups groups = new MemoryGroups(cluster);
    private final VirtualLoop loop = new VirtualLoop();
    private final CompletableFuture<Void> revocationRead = new CompletableFuture<>();
    private Member member;

    @BeforeEach
    void join() {
        cluster.addTopic("orders", 1);
        var fetches = new SharedFetches(cluster, new FeedLimits(1_000, 1_000, 100_000));
        var subscriptions = new Subscriptions(cluster, fetches, Clock.system());
        var services =
                new GroupServices(
                        cluster.linked().groups(),
                        subscriptions,
                        new OpenStreams(),
                        loop,
                        Clock.system(),
                        UUID::randomUUID);
        var first =
                new FirstOffsets(subscriptions, new StartPosition.Latest(), Isolation.UNCOMMITTED);
        first.subscribe(List.of("orders"));
        var policy = new StartOffsets.Policy(first, false, OnReset.EARLIEST);
        member =
                new Member(
                        services, "g", List.of("orders"), new MemberPartitions(true), policy, this);
        member.start();
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    @Test
    void aMemberThatLeavesImmediatelyStillCommitsItsStart() {
        var left = member.drain().thenCompose(_ -> member.leave());
        loop.advance(100);
        assertThat(left).isDone();
        assertThat(groups.committed("g")).containsEntry(ORDERS, 0L);
    }

    @Test
    void aMemberLeavesAlthoughItsStartCannotBeCommitted() {
        groups.load(true);
        var left = member.leave();
        loop.advance(6_000);
        assertThat(left).isDone();
    }

    @Test
    void aMemberThatLeftDuringAnOutageIsRemovedWhenTheCoordinatorReturns() {
        loop.advance(100);
        Runnable endOutage =
                cluster.intercept(
                        ConsumerGroupHeartbeatRequestData.class,
                        (_, _) ->
                                CompletableFuture.completedFuture(
                                        new ConsumerGroupHeartbeatResponseData()
                                                .setErrorCode(
                                                        Errors.COORDINATOR_NOT_AVAILABLE.code())));
        var left = member.leave();
        loop.advance(60_000);
        assertThat(left).isDone();
        endOutage.run();
        assertThat(groups.memberCount("g")).isOne();
        loop.advance(1_000);
        assertThat(groups.memberCount("g")).isZero();
    }

    @Test
    void theGracePeriodStartsWhenTheClientHasReadTheRevocation() {
        loop.advance(100);
        var released = member.onRevoked(Set.of(ORDERS));
        loop.advance(15_000);
        revocationRead.complete(null);
        loop.advance(Member.GRACE_MS - 1);
        assertThat(released).isNotDone();
        loop.advance(1);
        assertThat(released).isDone();
    }

    @Override
    public void assigned(List<Lease.Mark> starts) {}

    @Override
    public CompletableFuture<?> revoked(List<Lease> leases) {
        return revocationRead;
    }

    @Override
    public void needsPosition(List<TopicPartition> partitions) {
        throw new AssertionError(partitions);
    }

    @Override
    public void failed(Rejection why) {
        throw new AssertionError(why);
    }

    private static final class VirtualLoop implements Loop {
        private record Task(long dueMs, long number, Runnable action) {}

        private final Queue<Task> tasks =
                new PriorityQueue<>(
                        Comparator.comparingLong(Task::dueMs).thenComparingLong(Task::number));
        private long nowMs;
        private long count;

        void advance(long ms) {
            long endMs = nowMs + ms;
            while (!tasks.isEmpty() && tasks.element().dueMs() <= endMs) {
                nowMs = tasks.element().dueMs();
                tasks.remove().action().run();
            }
            nowMs = endMs;
        }

        @Override
        public Timer schedule(long delayMs, Runnable action) {
            var task = new Task(nowMs + delayMs, count++, action);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public boolean offer(Runnable task) {
            execute(task);
            return true;
        }

        @Override
        public void execute(Runnable task) {
            schedule(0, task);
        }

        @Override
        public void whenIdle(Runnable task) {
            execute(task);
        }

        @Override
        public boolean isCurrent() {
            return true;
        }

        @Override
        public void close() {
            tasks.clear();
        }
    }
}

package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.Done;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.schedule.SchedulePorts;
import io.taffrail.gateway.schedule.Schedules;
import io.taffrail.gateway.transaction.TransactionLimits;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.cluster.SimLoop;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The production schedules of one gateway process, with a clock that can be set. */
final class SimSchedules implements Transactions {

    final SimGateway gateway;
    final SimClock clock;
    final Schedules schedules;
    private final Transactions cluster;
    private final Runnable onStep;

    /**
     * @param onStep called after each request of a transaction, and before each response
     */
    SimSchedules(SimGateway gateway, SimScheduler scheduler, Runnable onStep) {
        this.gateway = gateway;
        this.clock = new SimClock(scheduler);
        this.cluster = gateway.cluster.transactions();
        this.onStep = onStep;
        var ports =
                new TransactionPorts(
                        this,
                        new SimLoop(gateway.process, 10_000),
                        clock,
                        new TransactionLimits(1 << 20, 1_000, 2_000),
                        gateway.topics::recordBytesMax,
                        gateway.topics::isUnwritable,
                        _ -> {});
        schedules =
                new Schedules(
                        gateway.id,
                        () ->
                                new SchedulePorts(
                                        ports,
                                        gateway.client,
                                        gateway.topics,
                                        gateway.cluster.admin(),
                                        _ -> {}),
                        IndexSpace.onHeap(1 << 20));
        gateway.listen(schedules::follow);
    }

    private <T> CompletableFuture<T> observed(CompletableFuture<T> response) {
        onStep.run();
        return response.whenComplete((_, _) -> onStep.run());
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> begin(String id, int timeoutMs) {
        return observed(cluster.begin(id, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<Done>> add(
            String id, ProducerIdentity producer, Collection<TopicPartition> partitions) {
        return observed(cluster.add(id, producer, partitions));
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String id, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        return observed(cluster.produce(id, partition, batch, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String id,
            TopicPartition partition,
            ByteBuffer batch,
            int timeoutMs,
            Consumer<List<Integer>> onInvalid) {
        return observed(cluster.produce(id, partition, batch, timeoutMs, onInvalid));
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String id, ProducerIdentity producer, String group, Map<TopicPartition, Long> offsets) {
        throw new Violation("a schedule has committed offsets of group %s", group);
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> end(
            String id, ProducerIdentity producer, boolean isCommitted) {
        return observed(cluster.end(id, producer, isCommitted));
    }
}

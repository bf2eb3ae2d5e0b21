package io.taffrail.simulation.group;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.SimNetwork;
import io.taffrail.simulation.cluster.SimProcess;
import io.taffrail.simulation.cluster.SimScheduler;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client outside the group that repeatedly fetches its committed offsets, as {@code
 * kafka-consumer-groups} does. It sends no epoch that a coordinator could reject, and may query a
 * deposed coordinator that has not yet detected the change.
 */
final class SimObserver {

    private static final long MS = 1_000_000;

    private final Random random;
    private final GroupChecker checker;
    private final SimProcess process;
    private final SimGroupCalls calls;
    private final List<TopicPartition> partitions;
    private MetadataImage image = MetadataImage.EMPTY;

    SimObserver(
            int address,
            SimScheduler scheduler,
            SimNetwork network,
            Function<Integer, @Nullable SimGroupGateway> gateways,
            int partitions,
            Random random,
            GroupChecker checker) {
        this.random = random;
        this.checker = checker;
        this.process = new SimProcess(scheduler);
        this.calls =
                new SimGroupCalls(
                        address, "observer", process, scheduler, network, () -> image, gateways);
        this.partitions =
                IntStream.range(0, partitions)
                        .mapToObj(each -> new TopicPartition(SimOwnership.ORDERS, each))
                        .toList();
    }

    void onMetadata(MetadataImage next) {
        process.run(() -> image = next);
    }

    void start() {
        process.after(random.nextLong(200 * MS), this::fetchPeriodically);
    }

    private void fetchPeriodically() {
        int[] moments =
                partitions.stream()
                        .mapToInt(each -> checker.historyPosition(each.partition()))
                        .toArray();
        checker.watch(
                calls.committed(SimMember.GROUP, partitions)
                        .thenAccept(response -> {
                            if (response
                                    instanceof
                                    CallResult.Success<Map<TopicPartition, Long>> given) {
                                for (TopicPartition each : partitions) {
                                    checker.onFetched(
                                            each.partition(),
                                            given.value().get(each),
                                            moments[each.partition()]);
                                }
                            }
                        }));
        process.after(1 + random.nextLong(200 * MS), this::fetchPeriodically);
    }
}

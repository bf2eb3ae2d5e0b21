package io.taffrail.simulation.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.queue.state.Snapshot;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.controller.command.ControllerCommand.CreateCluster;
import io.taffrail.controller.command.ControllerCommand.CreateTopic;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.QueueStateTopic;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueStateChange;
import io.taffrail.protocol.wire.QueueStateResult;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The snapshots of a queue reach the state topic in any order, as they can after a reconnect. The
 * queue's next leader must load the newest.
 */
final class LateWriteSimulation {
    private static final int WRITES = 5;
    private static final long END_NS = 60_000_000_000L;

    private final Random random;
    private final SimWorld world;

    LateWriteSimulation(long seed) {
        random = new Random(seed);
        world = SimWorld.of(random, 3, new ClusterChecker(3, 1, 2), false);
    }

    /** Returns the frontier that the next leader loads. */
    long run() {
        world.controllers().propose(new CreateCluster(), _ -> {});
        world.brokers().forEach(SimBroker::start);
        await(() -> world.brokers().stream().allMatch(SimBroker::isServing));
        var key = new QueueKey("workers", create(ClusterChecker.TOPIC), 0);
        create(QueueStateTopic.NAME);
        store(new QueueStateChange(key, true, 0, 0, 0, snapshotAt(0)));

        var sequences = new ArrayList<>(IntStream.rangeClosed(1, WRITES).boxed().toList());
        Collections.shuffle(sequences, random);
        for (int sequence : sequences) {
            store(new QueueStateChange(key, false, 0, sequence, 0, snapshotAt(sequence)));
        }

        long frontier =
                Snapshot.of(store(new QueueStateChange(key, true, 1, 0, 0, new byte[0])))
                        .frontier();
        if (frontier != WRITES) {
            throw new Violation("snapshot %d was loaded after the writes %s", frontier, sequences);
        }
        return frontier;
    }

    private static byte[] snapshotAt(long frontier) {
        return Snapshot.startingAt(frontier, LeaderEpochs.EMPTY, 0).toBytes();
    }

    private byte[] store(QueueStateChange change) {
        var brokers = new SimQueues(world, _ -> {});
        while (true) {
            int leader = world.controllers().image().partition(QueueStateTopic.NAME, 0).leader();
            var result =
                    brokers.call(
                            200,
                            new SimProcess(world.scheduler()),
                            leader,
                            QueueStateResult.failed(ErrorCode.REQUEST_TIMED_OUT, "no response"),
                            (_, queues) -> queues.store().serve(change));
            await(result::isDone);
            if (result.join().error() == null) {
                return result.join().state();
            }
        }
    }

    private UUID create(String topic) {
        world.controllers()
                .propose(
                        new CreateTopic(topic, 1, 3, List.of(), Map.of("segment.bytes", "1048576")),
                        _ -> {});
        await(() -> world.controllers().image().topic(topic) != null);
        return world.controllers().image().topic(topic).id();
    }

    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            assertThat(world.scheduler().nowNs()).as("virtual time").isLessThan(END_NS);
            world.scheduler().step();
        }
    }
}

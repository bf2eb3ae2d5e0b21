package io.taffrail.simulation.gateway;

import io.taffrail.broker.partition.PartitionView;
import io.taffrail.simulation.gateway.TableHistory.Stored;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import io.taffrail.simulation.transaction.SimCalls;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Several clients that contend for the keys of one table. */
final class TableLoad {

    private static final int CLIENTS = 4;

    private final TableHistory history = new TableHistory();
    private final List<SimTableClient> clients = new ArrayList<>();
    private final int partitions;
    private final IntFunction<@Nullable PartitionView> leaders;

    TableLoad(
            Supplier<SimCalls> newClient,
            Supplier<SimGateway> anyGateway,
            int partitions,
            IntFunction<@Nullable PartitionView> leaders,
            Random random) {
        this.partitions = partitions;
        this.leaders = leaders;
        for (int i = 0; i < CLIENTS; i++) {
            clients.add(
                    new SimTableClient(
                            newClient.get(),
                            anyGateway,
                            history,
                            partitions,
                            new Random(random.nextLong())));
        }
    }

    void stop() {
        clients.forEach(SimTableClient::stop);
    }

    boolean isDone() {
        return clients.stream().allMatch(SimTableClient::isDone)
                && IntStream.range(0, partitions).allMatch(p -> leaders.apply(p) != null);
    }

    /** Checks the history, and returns the number of acknowledged conditional writes. */
    long check() {
        Map<Place, Stored> log = new HashMap<>();
        for (int p = 0; p < partitions; p++) {
            log.putAll(
                    CommittedLog.of(p, Objects.requireNonNull(leaders.apply(p)).log(), Stored::of));
        }
        history.check(log);
        return history.conditionalWrites();
    }
}

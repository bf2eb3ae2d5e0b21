package io.taffrail.simulation.cluster;

import io.taffrail.broker.queue.Queues;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Sends the requests of workers to the queues of the simulated brokers, and reports dead letters.
 */
final class SimQueues {

    private static final long MS = 1_000_000;
    private static final long TIMEOUT_MS = 1_500;

    private final SimWorld world;
    private final Consumer<DeadLetter> onDeadLetter;

    /**
     * @param onDeadLetter called when a dead letter has been replicated
     */
    SimQueues(SimWorld world, Consumer<DeadLetter> onDeadLetter) {
        this.world = world;
        this.onDeadLetter = onDeadLetter;
        world.network()
                .observe((request, response, _) -> {
                    if (response instanceof ProduceResponseData produced
                            && ProduceRequests.resultOf(produced).errorCode() == 0) {
                        onProduced((ProduceRequestData) request);
                    }
                });
    }

    private void onProduced(ProduceRequestData request) {
        var records =
                (MemoryRecords)
                        request.topicData().iterator().next().partitionData().getFirst().records();
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            reader.open(records.buffer(), 0);
            while (reader.next()) {
                DeadLetter letter = DeadLetter.of(reader);
                if (letter != null) {
                    onDeadLetter.accept(letter);
                }
            }
        } catch (CorruptBatchException e) {
            throw new Violation("a dead letter is corrupt: %s", e);
        }
    }

    /**
     * The request or its response can be lost, and some requests are reordered, as after a
     * reconnect.
     */
    <T> CompletableFuture<T> call(
            int from,
            SimProcess caller,
            int to,
            T timeout,
            BiFunction<SimBrokerIncarnation, Queues, CompletableFuture<T>> request) {
        var response = new CompletableFuture<T>();
        SimBrokerIncarnation broker = to < 1 ? null : world.broker(to).incarnation();
        caller.after((broker == null ? 20 : TIMEOUT_MS) * MS, () -> response.complete(timeout));
        if (broker == null) {
            return response;
        }
        Consumer<T> respond =
                result -> world.network().send(to, from, caller, () -> response.complete(result));
        Runnable handle =
                () -> {
                    Queues queues = broker.queues();
                    if (queues != null) {
                        var _ = request.apply(broker, queues).thenAccept(respond);
                    }
                };
        long delayNs = world.random().nextInt(12) == 0 ? world.random().nextLong(300 * MS) : 0;
        world.network()
                .send(from, to, broker.process(), () -> broker.process().after(delayNs, handle));
        return response;
    }
}

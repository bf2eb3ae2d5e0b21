package io.taffrail.simulation.cluster;

import io.taffrail.broker.partition.Acks;
import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.partition.PendingAppend;
import io.taffrail.broker.queue.QueuePorts;
import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.kernel.access.AccessRules;
import io.taffrail.kernel.access.Creator.Unauthenticated;
import io.taffrail.kernel.config.EffectiveConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.DeadLetter;
import io.taffrail.protocol.wire.QueueStateResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** The queues of the simulated brokers, and the messages between them. */
final class SimQueues {

    private static final long MS = 1_000_000;
    private static final long TIMEOUT_MS = 1_500;

    private final SimWorld world;
    private final Consumer<DeadLetter> onDeadLetter;
    private final Map<SimBrokerIncarnation, Queues> byIncarnation = new HashMap<>();

    /**
     * @param onDeadLetter called when a dead letter has been replicated
     */
    SimQueues(SimWorld world, Consumer<DeadLetter> onDeadLetter) {
        this.world = world;
        this.onDeadLetter = onDeadLetter;
    }

    /**
     * Sends a request. The request or its response can be lost, and some requests are reordered, as
     * after a reconnect.
     */
    <T> CompletableFuture<T> call(
            int from,
            SimProcess caller,
            int to,
            T timeout,
            BiFunction<SimBrokerIncarnation, Queues, CompletableFuture<T>> request) {
        var response = new CompletableFuture<T>();
        SimBrokerIncarnation incarnation = to < 1 ? null : world.broker(to).incarnation();
        caller.after(
                (incarnation == null ? 20 : TIMEOUT_MS) * MS, () -> response.complete(timeout));
        if (incarnation != null) {
            long delayNs = world.random().nextInt(12) == 0 ? world.random().nextLong(300 * MS) : 0;
            world.network()
                    .send(
                            from,
                            to,
                            incarnation.process(),
                            () ->
                                    incarnation
                                            .process()
                                            .after(
                                                    delayNs,
                                                    () -> {
                                                        Partitions partitions =
                                                                incarnation.partitions();
                                                        if (partitions != null) {
                                                            var unused =
                                                                    request.apply(
                                                                                    incarnation,
                                                                                    byIncarnation
                                                                                            .computeIfAbsent(
                                                                                                    incarnation,
                                                                                                    _ ->
                                                                                                            start(
                                                                                                                    incarnation,
                                                                                                                    partitions)))
                                                                            .thenAccept(result ->
                                                                                    world.network()
                                                                                            .send(
                                                                                                    to,
                                                                                                    from,
                                                                                                    caller,
                                                                                                    () ->
                                                                                                            response
                                                                                                                    .complete(
                                                                                                                            result)));
                                                        }
                                                    }));
        }
        return response;
    }

    private Queues start(SimBrokerIncarnation incarnation, Partitions partitions) {
        var queues =
                new Queues(
                        partitions,
                        new QueuePorts(
                                incarnation.id(),
                                world.broker(incarnation.id()).clock(),
                                incarnation.link()::image,
                                EffectiveConfigs::ofCluster,
                                (to, change) ->
                                        call(
                                                incarnation.id(),
                                                incarnation.process(),
                                                to,
                                                QueueStateResult.failed(
                                                        ErrorCode.NETWORK_EXCEPTION, "no response"),
                                                (_, other) -> other.store().serve(change)),
                                () -> {},
                                (topic, partition, batch) ->
                                        call(
                                                incarnation.id(),
                                                incarnation.process(),
                                                topic.partitions().get(partition).leader(),
                                                Optional.of(
                                                        new Rejection(
                                                                ErrorCode.NETWORK_EXCEPTION,
                                                                "no response")),
                                                (other, _) ->
                                                        append(other, topic, partition, batch)),
                                SharedPool.unlimited(),
                                () -> AccessRules.NONE,
                                Unauthenticated.ANONYMOUS));
        follow(incarnation, queues, MetadataImage.EMPTY);
        return queues;
    }

    /** Polls, because the link supports only one listener and the partitions use it. */
    private static void follow(
            SimBrokerIncarnation incarnation, Queues queues, MetadataImage known) {
        MetadataImage image = incarnation.link().image();
        if (image != known) {
            queues.follow(image);
        }
        incarnation.process().after(20 * MS, () -> follow(incarnation, queues, image));
    }

    private CompletableFuture<Optional<Rejection>> append(
            SimBrokerIncarnation incarnation, TopicImage topic, int number, ByteBuffer batch) {
        var done = new CompletableFuture<Optional<Rejection>>();
        List<DeadLetter> letters = new ArrayList<>();
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            reader.open(batch, 0);
            while (reader.next()) {
                letters.add(Objects.requireNonNull(DeadLetter.of(reader)));
            }
        } catch (CorruptBatchException e) {
            throw new Violation("a dead letter is corrupt: %s", e);
        }
        Partition partition =
                Objects.requireNonNull(incarnation.partitions()).find(topic.id(), number);
        if (partition != null) {
            partition.append(
                    new PendingAppend(
                            new AppendRequest(batch, AppendOrigin.CLIENT),
                            Acks.ALL,
                            world.scheduler().nowNs() + TIMEOUT_MS * MS,
                            () -> {},
                            result -> {
                                if (result instanceof AppendResult.Rejected rejected) {
                                    done.complete(Optional.of(rejected.rejected()));
                                } else {
                                    letters.forEach(onDeadLetter);
                                    done.complete(Optional.empty());
                                }
                            }));
        }
        return done;
    }
}

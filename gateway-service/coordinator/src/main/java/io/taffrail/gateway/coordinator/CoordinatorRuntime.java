package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The partitions of one internal topic that this gateway coordinates. It loads and unloads them as
 * the controller assigns them. Owned by its loop; requests may come from any thread.
 */
public final class CoordinatorRuntime<Q extends CoordinatorRequest<?>, E> {

    /** Kafka's default. */
    private static final int BATCH_BYTES_MAX = 1024 * 1024 + 12;

    private final CoordinatorPorts ports;
    private final String topic;
    private final Supplier<CoordinatorStateMachine<Q, E>> newMachine;
    private final CoordinatorRecordCodec<E> codec;
    private final IntSupplier batchBytesMax;
    private final CoordinatorOutbox outbox;
    private final Map<Integer, CoordinatorPartition<Q, E>> coordinatorPartitions = new HashMap<>();
    private volatile MetadataImage known = MetadataImage.EMPTY;

    public CoordinatorRuntime(
            CoordinatorPorts ports,
            String topic,
            Supplier<CoordinatorStateMachine<Q, E>> newMachine,
            CoordinatorRecordCodec<E> codec) {
        this(ports, topic, newMachine, codec, () -> BATCH_BYTES_MAX);
    }

    /**
     * @param batchBytesMax the topic's {@code max.message.bytes}
     */
    public CoordinatorRuntime(
            CoordinatorPorts ports,
            String topic,
            Supplier<CoordinatorStateMachine<Q, E>> newMachine,
            CoordinatorRecordCodec<E> codec,
            IntSupplier batchBytesMax) {
        this(ports, topic, newMachine, codec, batchBytesMax, CoordinatorOutbox.NONE);
    }

    /**
     * @param batchBytesMax the topic's {@code max.message.bytes}
     * @param outbox receives the messages that state machines send
     */
    public CoordinatorRuntime(
            CoordinatorPorts ports,
            String topic,
            Supplier<CoordinatorStateMachine<Q, E>> newMachine,
            CoordinatorRecordCodec<E> codec,
            IntSupplier batchBytesMax,
            CoordinatorOutbox outbox) {
        this.outbox = outbox;
        this.batchBytesMax = batchBytesMax;
        this.ports = ports;
        this.topic = topic;
        this.newMachine = newMachine;
        this.codec = codec;
    }

    /** The metadata has changed. Any thread. */
    public void follow(MetadataImage image) {
        ports.loop().execute(() -> applyImage(image));
    }

    private void applyImage(MetadataImage image) {
        if (image.appliedIndex() <= known.appliedIndex() || !isOfThisRun(image)) {
            return;
        }
        known = image;
        TopicImage now = image.topic(topic);
        List<PartitionImage> partitions = now == null ? List.of() : now.partitions();
        coordinatorPartitions.keySet().stream()
                .filter(coordinatorPartition ->
                        coordinatorPartition >= partitions.size()
                                || !isOwned(partitions.get(coordinatorPartition)))
                .toList()
                .forEach(this::unload);
        for (PartitionImage partition : partitions) {
            if (isOwned(partition)) {
                coordinatorPartitions
                        .computeIfAbsent(partition.partition(), this::newPartition)
                        .own(partition.leaderEpoch());
            }
        }
        coordinatorPartitions.values().forEach(CoordinatorPartition::onMetadata);
    }

    /**
     * An image from before this registration may show partitions that an earlier run of this
     * gateway owned. They must not be used: under the same epoch, that run's last writes could
     * still reach the log after this run's.
     */
    private boolean isOfThisRun(MetadataImage image) {
        long registration = ports.nodeEpoch().getAsLong();
        return registration >= 0 && image.appliedIndex() >= registration;
    }

    private void unload(Integer partition) {
        CoordinatorPartition<Q, E> coordinatorPartition = coordinatorPartitions.remove(partition);
        if (coordinatorPartition != null) {
            coordinatorPartition.disown();
        }
    }

    private boolean isOwned(PartitionImage partition) {
        return partition.coordinator() == ports.nodeId();
    }

    private CoordinatorPartition<Q, E> newPartition(int partition) {
        return new CoordinatorPartition<>(
                ports,
                new TopicPartition(topic, partition),
                newMachine,
                codec,
                batchBytesMax,
                outbox);
    }

    /**
     * Submits a request to a partition. Any thread. It always gets a response, at the latest when
     * the partition is unloaded.
     */
    public void submit(int partition, Call<? extends Q> call) {
        boolean taken = ports.loop().offer(() -> dispatch(partition, call));
        if (!taken) {
            reject(
                    call,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "gateway " + ports.nodeId() + " is overloaded: retry later");
        }
    }

    private void dispatch(int partition, Call<? extends Q> call) {
        CoordinatorPartition<Q, E> coordinatorPartition = coordinatorPartitions.get(partition);
        if (coordinatorPartition == null) {
            reject(
                    call,
                    ErrorCode.NOT_COORDINATOR,
                    "gateway "
                            + ports.nodeId()
                            + " is not the coordinator of "
                            + topic
                            + "-"
                            + partition);
        } else {
            coordinatorPartition.submit(call);
        }
    }

    private void reject(Call<? extends Q> call, ErrorCode reason, String message) {
        call.reply().complete(CallResult.failure(reason, message));
    }

    /**
     * False until this process has registered, and so knows which partitions it owns. Any thread.
     */
    public boolean isStarted() {
        return known.appliedIndex() > 0;
    }

    /**
     * The partitions that this gateway currently owns, loaded or not. Completes on the runtime's
     * loop.
     */
    public CompletableFuture<List<Integer>> owned() {
        var owned = new CompletableFuture<List<Integer>>();
        ports.loop().execute(() -> owned.complete(new ArrayList<>(coordinatorPartitions.keySet())));
        return owned;
    }
}

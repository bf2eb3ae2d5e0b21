package io.taffrail.gateway.coordinator;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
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
public final class ShardRuntime<Q extends ShardRequest<?>, E> {

    /** Kafka's default. */
    private static final int BATCH_BYTES_MAX = 1024 * 1024 + 12;

    private final ShardPorts ports;
    private final String topic;
    private final Supplier<ShardMachine<Q, E>> newMachine;
    private final EntryCodec<E> codec;
    private final IntSupplier batchBytesMax;
    private final ShardOutbox outbox;
    private final Map<Integer, Shard<Q, E>> shards = new HashMap<>();
    private volatile MetadataImage known = MetadataImage.EMPTY;

    public ShardRuntime(
            ShardPorts ports,
            String topic,
            Supplier<ShardMachine<Q, E>> newMachine,
            EntryCodec<E> codec) {
        this(ports, topic, newMachine, codec, () -> BATCH_BYTES_MAX);
    }

    /**
     * @param batchBytesMax the topic's {@code max.message.bytes}
     */
    public ShardRuntime(
            ShardPorts ports,
            String topic,
            Supplier<ShardMachine<Q, E>> newMachine,
            EntryCodec<E> codec,
            IntSupplier batchBytesMax) {
        this(ports, topic, newMachine, codec, batchBytesMax, ShardOutbox.NONE);
    }

    /**
     * @param batchBytesMax the topic's {@code max.message.bytes}
     * @param outbox receives the messages that state machines send
     */
    public ShardRuntime(
            ShardPorts ports,
            String topic,
            Supplier<ShardMachine<Q, E>> newMachine,
            EntryCodec<E> codec,
            IntSupplier batchBytesMax,
            ShardOutbox outbox) {
        this.outbox = outbox;
        this.batchBytesMax = batchBytesMax;
        this.ports = ports;
        this.topic = topic;
        this.newMachine = newMachine;
        this.codec = codec;
    }

    /** The metadata has changed. Any thread. */
    public void follow(MetadataImage image) {
        ports.loop().execute(() -> take(image));
    }

    private void take(MetadataImage image) {
        if (image.appliedIndex() <= known.appliedIndex() || !isOfThisRun(image)) {
            return;
        }
        known = image;
        TopicImage now = image.topic(topic);
        List<PartitionImage> partitions = now == null ? List.of() : now.partitions();
        shards.keySet().stream()
                .filter(shard -> shard >= partitions.size() || !isOurs(partitions.get(shard)))
                .toList()
                .forEach(this::letGo);
        for (PartitionImage partition : partitions) {
            if (isOurs(partition)) {
                shards.computeIfAbsent(partition.partition(), this::newShard)
                        .own(partition.leaderEpoch());
            }
        }
        shards.values().forEach(Shard::onMetadata);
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

    private void letGo(Integer partition) {
        Shard<Q, E> shard = shards.remove(partition);
        if (shard != null) {
            shard.disown();
        }
    }

    private boolean isOurs(PartitionImage partition) {
        return partition.coordinator() == ports.nodeId();
    }

    private Shard<Q, E> newShard(int partition) {
        return new Shard<>(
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
        boolean taken = ports.loop().offer(() -> pass(partition, call));
        if (!taken) {
            refuse(
                    call,
                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                    "gateway " + ports.nodeId() + " is overloaded: retry later");
        }
    }

    private void pass(int partition, Call<? extends Q> call) {
        Shard<Q, E> shard = shards.get(partition);
        if (shard == null) {
            refuse(
                    call,
                    ErrorCode.NOT_COORDINATOR,
                    "gateway "
                            + ports.nodeId()
                            + " is not the coordinator of "
                            + topic
                            + "-"
                            + partition);
        } else {
            shard.submit(call);
        }
    }

    private void refuse(Call<? extends Q> call, ErrorCode reason, String message) {
        call.reply().complete(Answer.refused(reason, message));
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
        ports.loop().execute(() -> owned.complete(new ArrayList<>(shards.keySet())));
        return owned;
    }
}

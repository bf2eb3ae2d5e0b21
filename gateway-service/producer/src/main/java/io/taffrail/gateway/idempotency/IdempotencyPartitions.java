package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.api.CoordinatorPartitioner;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The idempotency key partitions that this gateway owns. It owns those whose transactional id it
 * coordinates, so that all gateways agree without another election, and transactions complete
 * locally.
 */
public final class IdempotencyPartitions {

    private static final int EXPIRY_MS = 60_000;

    private final TransactionPorts ports;
    private final ClaimPorts claimPorts;
    private final int nodeId;
    private final LongSupplier retentionMs;
    private final KeyMemory memory;
    private final Map<Integer, IdempotencyPartition> owned = new HashMap<>();

    private int partitions;

    /**
     * @param nodeId this gateway's id
     * @param retentionMs how long a key is kept
     * @param space the storage for the keys of all partitions
     */
    public IdempotencyPartitions(
            TransactionPorts ports,
            ClaimPorts claimPorts,
            int nodeId,
            LongSupplier retentionMs,
            IndexSpace space) {
        this.ports = ports;
        this.claimPorts = claimPorts;
        this.nodeId = nodeId;
        this.retentionMs = retentionMs;
        this.memory = new KeyMemory(space);
        ports.loop().schedule(EXPIRY_MS, this::expire);
    }

    /** The gateway that owns the partition, or {@link PartitionImage#NO_COORDINATOR}. */
    static int owner(int partition, MetadataImage image) {
        PartitionImage state =
                CoordinatorPartitioner.partitionOfTransaction(
                        IdempotencyTopic.transactionalId(partition), image);
        return state == null ? PartitionImage.NO_COORDINATOR : state.coordinator();
    }

    /** Applies a metadata change. Thread-safe. */
    public void follow(MetadataImage image) {
        ports.loop().execute(() -> apply(image));
    }

    private void apply(MetadataImage image) {
        TopicImage topic = image.topic(IdempotencyTopic.NAME);
        partitions = topic == null ? 0 : topic.partitions().size();
        owned.entrySet()
                .removeIf(keyPartition -> {
                    boolean isLost =
                            keyPartition.getKey() >= partitions
                                    || owner(keyPartition.getKey(), image) != nodeId;
                    if (isLost) {
                        keyPartition.getValue().close();
                    }
                    return isLost;
                });
        for (int partition = 0; partition < partitions; partition++) {
            if (owner(partition, image) == nodeId) {
                owned.computeIfAbsent(partition, this::open);
            }
        }
    }

    private IdempotencyPartition open(Integer number) {
        var partition = new TopicPartition(IdempotencyTopic.NAME, number);
        var log = new KeyLog(claimPorts.reader(), ports.loop(), partition);
        return new IdempotencyPartition(
                ports,
                claimPorts,
                partition,
                retentionMs,
                log,
                memory,
                Math.ceilDiv(IdempotencyTopic.PARTITIONS, partitions));
    }

    /** Thread-safe. The same write may be retried after any rejection. */
    public CompletableFuture<CallResult<KeyedOutcome>> submit(KeyedWrite write) {
        var response = new CompletableFuture<CallResult<KeyedOutcome>>();
        boolean isTaken = ports.loop().offer(() -> dispatch(write, response));
        if (!isTaken) {
            response.complete(
                    CallResult.failure(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "gateway " + nodeId + " is overloaded: retry later"));
        }
        return response;
    }

    private void dispatch(KeyedWrite write, CompletableFuture<CallResult<KeyedOutcome>> response) {
        IdempotencyPartition keyPartition = owned.get(write.partition());
        if (keyPartition == null) {
            response.complete(
                    CallResult.failure(
                            ErrorCode.NOT_COORDINATOR,
                            "gateway "
                                    + nodeId
                                    + " does not own partition "
                                    + write.partition()
                                    + " of the idempotency keys"));
        } else {
            keyPartition.submit(write, response);
        }
    }

    private void expire() {
        owned.values().forEach(IdempotencyPartition::expire);
        owned.values().forEach(IdempotencyPartition::catchUp);
        // Reloads incomplete partitions, whose keys may all fit now that some have expired.
        owned.replaceAll((partition, keyPartition) -> {
            if (!keyPartition.isIncomplete()) {
                return keyPartition;
            }
            keyPartition.close();
            return open(partition);
        });
        ports.loop().schedule(EXPIRY_MS, this::expire);
    }

    /** The number of keys on this gateway. */
    public long keyCount() {
        return memory.keyCount();
    }

    /** The memory used by the keys. */
    public long keyBytes() {
        return memory.takenBytes();
    }

    public long keyBytesMax() {
        return memory.bytesMax();
    }
}

package io.taffrail.gateway.transaction;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.GroupCalls;
import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Loop;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * Transactions over a simulated network that delays requests and responses, and loses some. Others
 * get a transient error, before or after they were applied.
 */
public final class FaultyTransactions implements Transactions {

    private static final List<ErrorCode> PASSING =
            List.of(
                    ErrorCode.NOT_COORDINATOR,
                    ErrorCode.COORDINATOR_LOAD_IN_PROGRESS,
                    ErrorCode.CONCURRENT_TRANSACTIONS,
                    ErrorCode.NOT_LEADER_OR_FOLLOWER);

    private final Transactions cluster;
    private final Loop network;
    private final RandomGenerator random;
    private double faultiness;
    private int slownessMs;
    private final Map<String, Supplier<CompletableFuture<CallResult<Produced>>>> intercepted =
            new HashMap<>();
    private final Set<String> blocked = new HashSet<>();
    private final Set<String> begun = new HashSet<>();
    private final Set<String> expired = new HashSet<>();
    private String lastWriter = "";

    /**
     * @param network keeps running after the sender is killed
     * @param faultiness the fraction of requests that fail
     */
    public FaultyTransactions(
            Transactions cluster, Loop network, RandomGenerator random, double faultiness) {
        this.cluster = cluster;
        this.network = network;
        this.random = random;
        this.faultiness = faultiness;
    }

    /** Adds this delay to every later response. */
    public void slowDown(int ms) {
        slownessMs = ms;
    }

    /** The last transaction of this id never completes, so the id cannot be initialized. */
    public void block(String transactionalId) {
        blocked.add(transactionalId);
    }

    /** Writes to that topic get this response, which may never come. */
    public void intercept(
            String topic, Supplier<CompletableFuture<CallResult<Produced>>> response) {
        intercepted.put(topic, response);
    }

    /** The transactional id of the last produce request. */
    public String lastWriter() {
        return lastWriter;
    }

    /** Rejects the writes of all ids until they are initialized again, and returns their number. */
    public int expireAll() {
        expired.addAll(begun);
        return expired.size();
    }

    public void heal() {
        faultiness = 0;
    }

    /** A write outside a transaction, on the same network. */
    public CompletableFuture<CallResult<Produced>> produce(
            TopicPartition partition, Supplier<CompletableFuture<CallResult<Produced>>> request) {
        return intercepted.getOrDefault(partition.topic(), () -> pass(request)).get();
    }

    public <T> CompletableFuture<CallResult<T>> pass(
            Supplier<CompletableFuture<CallResult<T>>> request) {
        var response = new CompletableFuture<CallResult<T>>();
        boolean isRejected = random.nextDouble() < faultiness / 3;
        boolean isLost = random.nextDouble() < faultiness / 3;
        boolean isResponseLost = random.nextDouble() < faultiness / 3;
        network.schedule(
                random.nextInt(4),
                () -> {
                    if (isRejected) {
                        ErrorCode why = PASSING.get(random.nextInt(PASSING.size()));
                        response.complete(CallResult.failure(why, "refused by the test"));
                        return;
                    }
                    CallResult<T> given = isLost ? null : request.get().join();
                    network.schedule(
                            random.nextInt(4) + slownessMs,
                            () ->
                                    response.complete(
                                            given == null || isResponseLost
                                                    ? CallResult.failure(
                                                            ErrorCode.NETWORK_EXCEPTION,
                                                            "lost by the test")
                                                    : given));
                });
        return response;
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> begin(
            String transactionalId, int timeoutMs) {
        begun.add(transactionalId);
        expired.remove(transactionalId);
        return pass(() ->
                blocked.contains(transactionalId)
                        ? CompletableFuture.completedFuture(
                                CallResult.failure(
                                        ErrorCode.CONCURRENT_TRANSACTIONS, "blocked by the test"))
                        : cluster.begin(transactionalId, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<Produced>> produce(
            String transactionalId, TopicPartition partition, ByteBuffer batch, int timeoutMs) {
        lastWriter = transactionalId;
        if (expired.contains(transactionalId)) {
            return pass(() ->
                    CompletableFuture.completedFuture(
                            CallResult.failure(
                                    ErrorCode.INVALID_PRODUCER_ID_MAPPING, "expired by the test")));
        }
        return produce(
                partition, () -> cluster.produce(transactionalId, partition, batch, timeoutMs));
    }

    @Override
    public CompletableFuture<CallResult<GroupCalls.Committed>> commitOffsets(
            String transactionalId,
            ProducerIdentity producer,
            String group,
            Map<TopicPartition, Long> nextOffsets) {
        return pass(() -> cluster.commitOffsets(transactionalId, producer, group, nextOffsets));
    }

    @Override
    public CompletableFuture<CallResult<ProducerIdentity>> end(
            String transactionalId, ProducerIdentity producer, boolean isCommitted) {
        return pass(() -> cluster.end(transactionalId, producer, isCommitted));
    }
}

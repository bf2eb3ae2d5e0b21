package io.taffrail.gateway.link;

import io.taffrail.gateway.link.ClusterAdmin.Done;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A transaction directory in which the test sets the coordinators' state, and open transactions
 * come from the in-memory logs.
 */
public final class MemoryTransactionDirectory implements TransactionDirectory {

    private final MemoryCluster cluster;
    private final Map<String, Description> known;
    private final @Nullable Access user;

    MemoryTransactionDirectory(MemoryCluster cluster) {
        this(cluster, new TreeMap<>(), null);
    }

    private MemoryTransactionDirectory(
            MemoryCluster cluster, Map<String, Description> known, @Nullable Access user) {
        this.cluster = cluster;
        this.known = known;
        this.user = user;
    }

    MemoryTransactionDirectory of(Access other) {
        return new MemoryTransactionDirectory(cluster, known, other);
    }

    /** Registers the transaction with its coordinator. */
    public void add(Description transaction) {
        synchronized (known) {
            known.put(transaction.id(), transaction);
        }
    }

    private boolean may(Operation operation, String id) {
        return user == null || user.allows(operation, ResourceKind.TRANSACTIONAL_ID, id);
    }

    @Override
    public CompletableFuture<CallResult<List<Listed>>> list(Filter wanted) {
        Predicate<String> isNamed =
                id -> wanted.idPattern().isEmpty() || id.matches(wanted.idPattern());
        synchronized (known) {
            return done(
                    CallResult.of(
                            known.values().stream()
                                    .filter(each -> may(Operation.DESCRIBE, each.id()))
                                    .filter(each -> isNamed.test(each.id()))
                                    .filter(each -> isRequested(wanted.states(), each.state()))
                                    .filter(each ->
                                            isRequested(wanted.producerIds(), each.producerId()))
                                    .map(each ->
                                            new Listed(each.id(), each.producerId(), each.state()))
                                    .toList()));
        }
    }

    private static <T> boolean isRequested(List<T> wanted, T value) {
        return wanted.isEmpty() || wanted.contains(value);
    }

    @Override
    public CompletableFuture<Map<String, CallResult<Description>>> describe(
            Collection<String> ids) {
        Map<String, CallResult<Description>> responses = new HashMap<>();
        synchronized (known) {
            for (String id : ids) {
                Description found = known.get(id);
                responses.put(
                        id,
                        !may(Operation.DESCRIBE, id)
                                ? denied()
                                : found == null
                                        ? CallResult.failure(
                                                ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, "no " + id)
                                        : CallResult.of(found));
            }
        }
        return done(responses);
    }

    private static <T> CallResult<T> denied() {
        return CallResult.failure(
                ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "a right is missing");
    }

    @Override
    public CompletableFuture<CallResult<Done>> abort(Description transaction) {
        String id = transaction.id();
        if (!may(Operation.WRITE, id)) {
            return done(denied());
        }
        synchronized (known) {
            Description open = known.get(id);
            open.partitions()
                    .forEach(each -> cluster.endTransaction(each, open.producerId(), false));
            known.put(
                    id,
                    new Description(
                            id,
                            "CompleteAbort",
                            open.producerId(),
                            open.producerEpoch() + 1,
                            open.timeoutMs(),
                            -1,
                            List.of()));
        }
        return done(CallResult.of(Done.DONE));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<List<Open>>>> openIn(
            Collection<TopicPartition> partitions) {
        Map<TopicPartition, CallResult<List<Open>>> responses = new HashMap<>();
        for (TopicPartition partition : partitions) {
            responses.put(
                    partition,
                    CallResult.of(
                            cluster.openTransactions(partition).entrySet().stream()
                                    .map(each ->
                                            new Open(each.getKey(), 0, -1, each.getValue(), 1_000))
                                    .toList()));
        }
        return done(responses);
    }

    @Override
    public CompletableFuture<CallResult<Done>> abort(TopicPartition partition, Open transaction) {
        cluster.endTransaction(partition, transaction.producerId(), false);
        return done(CallResult.of(Done.DONE));
    }

    private static <T> CompletableFuture<T> done(T response) {
        return CompletableFuture.completedFuture(response);
    }
}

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
    public CompletableFuture<Answer<List<Listed>>> list(Wanted wanted) {
        Predicate<String> isNamed =
                id -> wanted.idPattern().isEmpty() || id.matches(wanted.idPattern());
        synchronized (known) {
            return done(
                    Answer.of(
                            known.values().stream()
                                    .filter(each -> may(Operation.DESCRIBE, each.id()))
                                    .filter(each -> isNamed.test(each.id()))
                                    .filter(each -> isAsked(wanted.states(), each.state()))
                                    .filter(each ->
                                            isAsked(wanted.producerIds(), each.producerId()))
                                    .map(each ->
                                            new Listed(each.id(), each.producerId(), each.state()))
                                    .toList()));
        }
    }

    private static <T> boolean isAsked(List<T> wanted, T value) {
        return wanted.isEmpty() || wanted.contains(value);
    }

    @Override
    public CompletableFuture<Map<String, Answer<Description>>> describe(Collection<String> ids) {
        Map<String, Answer<Description>> answers = new HashMap<>();
        synchronized (known) {
            for (String id : ids) {
                Description found = known.get(id);
                answers.put(
                        id,
                        !may(Operation.DESCRIBE, id)
                                ? denied()
                                : found == null
                                        ? Answer.refused(
                                                ErrorCode.TRANSACTIONAL_ID_NOT_FOUND, "no " + id)
                                        : Answer.of(found));
            }
        }
        return done(answers);
    }

    private static <T> Answer<T> denied() {
        return Answer.refused(
                ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, "a right is missing");
    }

    @Override
    public CompletableFuture<Answer<Done>> abort(Description transaction) {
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
        return done(Answer.of(Done.DONE));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, Answer<List<Open>>>> openIn(
            Collection<TopicPartition> partitions) {
        Map<TopicPartition, Answer<List<Open>>> answers = new HashMap<>();
        for (TopicPartition partition : partitions) {
            answers.put(
                    partition,
                    Answer.of(
                            cluster.openTransactions(partition).entrySet().stream()
                                    .map(each ->
                                            new Open(each.getKey(), 0, -1, each.getValue(), 1_000))
                                    .toList()));
        }
        return done(answers);
    }

    @Override
    public CompletableFuture<Answer<Done>> abort(TopicPartition partition, Open transaction) {
        cluster.endTransaction(partition, transaction.producerId(), false);
        return done(Answer.of(Done.DONE));
    }

    private static <T> CompletableFuture<T> done(T answer) {
        return CompletableFuture.completedFuture(answer);
    }
}

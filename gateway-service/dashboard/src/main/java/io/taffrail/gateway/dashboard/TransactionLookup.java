package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Description;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Filter;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Listed;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.dashboard.TransactionViews.TransactionPage;
import io.taffrail.gateway.lag.Lag;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Finds open transactions. It queries the coordinators, and then the leaders of the transactions'
 * partitions and of the partitions that groups consume. Other partitions are not queried, because
 * that would open their logs.
 */
final class TransactionLookup {

    /** The maximum number of transactions to describe. */
    private static final int DESCRIBED_MAX = 1_000;

    private final TransactionDirectory directory;
    private final PartitionReader reader;
    private final int partitionsMax;
    private final Clock clock;

    /**
     * @param partitionsMax the approximate limit on the partitions to query
     */
    TransactionLookup(
            TransactionDirectory directory,
            PartitionReader reader,
            int partitionsMax,
            Clock clock) {
        this.directory = directory;
        this.reader = reader;
        this.partitionsMax = partitionsMax;
        this.clock = clock;
    }

    /**
     * @param groups the last snapshot, or null
     */
    CompletableFuture<CallResult<TransactionPage>> page(@Nullable GroupSnapshot groups) {
        return directory
                .list(Filter.OPEN)
                .thenCompose(response -> response.thenRequest(listed -> describe(listed, groups)));
    }

    private CompletableFuture<CallResult<TransactionPage>> describe(
            List<Listed> listed, @Nullable GroupSnapshot groups) {
        return directory
                .describe(listed.stream().limit(DESCRIBED_MAX).map(Listed::id).toList())
                .thenCompose(responses -> {
                    List<Description> known = new ArrayList<>();
                    responses
                            .values()
                            .forEach(response -> {
                                // It may have ended meanwhile.
                                if (response instanceof CallResult.Success<Description>(var each)
                                        && each.isOpen()) {
                                    known.add(each);
                                }
                            });
                    return heldBack(partitions(known, groups))
                            .thenCompose(heldBack -> page(known, heldBack));
                });
    }

    private Set<TopicPartition> partitions(
            List<Description> known, @Nullable GroupSnapshot groups) {
        Set<TopicPartition> partitions = new LinkedHashSet<>();
        known.forEach(each -> partitions.addAll(each.partitions()));
        if (groups != null) {
            groups.groups().values().stream()
                    .flatMap(group -> group.lags().stream())
                    .map(Lag::partition)
                    .limit(partitionsMax)
                    .forEach(partitions::add);
        }
        return partitions;
    }

    /**
     * The number of offsets in each partition that {@code read_committed} consumers cannot read
     * yet.
     */
    private CompletableFuture<Map<TopicPartition, Long>> heldBack(
            Collection<TopicPartition> partitions) {
        // The last stable offset is read first. Otherwise it could advance past the end offset that
        // was read.
        return reader.offsets(partitions, PartitionReader.LATEST, Isolation.COMMITTED)
                .thenCompose(stable ->
                        reader.offsets(partitions, PartitionReader.LATEST, Isolation.UNCOMMITTED)
                                .thenApply(ends -> {
                                    Map<TopicPartition, Long> heldBack = new HashMap<>();
                                    stable.forEach((partition, from) -> {
                                        if (from instanceof CallResult.Success<Long>(Long start)
                                                && ends.get(partition)
                                                        instanceof
                                                        CallResult.Success<Long>(Long end)) {
                                            heldBack.put(partition, Math.max(0, end - start));
                                        }
                                    });
                                    return heldBack;
                                }));
    }

    private CompletableFuture<CallResult<TransactionPage>> page(
            List<Description> known, Map<TopicPartition, Long> heldBack) {
        Set<TopicPartition> blocked = new LinkedHashSet<>();
        heldBack.forEach((partition, records) -> {
            if (records > 0) {
                blocked.add(partition);
            }
        });
        return directory
                .openIn(blocked)
                .thenApply(responses -> {
                    Map<TopicPartition, List<Open>> open = new HashMap<>();
                    responses.forEach((partition, response) -> {
                        if (response instanceof CallResult.Success<List<Open>>(var all)) {
                            open.put(partition, all);
                        }
                    });
                    return CallResult.of(
                            new TransactionViewBuilder(open, heldBack).page(known, clock.nowMs()));
                });
    }
}

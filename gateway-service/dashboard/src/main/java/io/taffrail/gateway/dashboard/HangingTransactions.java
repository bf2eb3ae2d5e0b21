package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Description;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Filter;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Listed;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.dashboard.Finding.Impact;
import io.taffrail.gateway.dashboard.Finding.Page;
import io.taffrail.kernel.runtime.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds transactions that are open in a partition and unknown to every coordinator (KIP-664), for
 * the health report. The leaders are queried before and after the coordinators, so that a
 * transaction that begins or ends in between is not reported. Also finds those that are decided,
 * but cannot end.
 */
final class HangingTransactions {

    private static final long AGE_MS_MAX = 5_000;

    private static final Filter ENDING =
            new Filter(List.of("PrepareCommit", "PrepareAbort"), List.of(), -1, "");

    private record Candidate(TopicPartition partition, Open open) {}

    private final TransactionDirectory directory;
    private final Predicate<TopicPartition> isUnwritable;
    private final Clock clock;
    private volatile List<Finding> last = List.of();
    private volatile List<Finding> blocked = List.of();
    private @Nullable CompletableFuture<?> search;
    private long searchedMs;

    HangingTransactions(
            TransactionDirectory directory, Predicate<TopicPartition> isUnwritable, Clock clock) {
        this.isUnwritable = isUnwritable;
        this.directory = directory;
        this.clock = clock;
    }

    /** The result of the last search that the coordinators responded to. */
    List<Finding> last() {
        return Stream.concat(last.stream(), blocked.stream()).toList();
    }

    /** Completes when {@link #last} is recent, or after a short wait for a slow node. */
    synchronized CompletableFuture<?> refresh(Supplier<Collection<TopicPartition>> partitions) {
        long nowMs = clock.stopwatchMs();
        if (search == null || (search.isDone() && nowMs - searchedMs > AGE_MS_MAX)) {
            searchedMs = nowMs;
            search =
                    CompletableFuture.allOf(
                            idleIn(partitions.get()).thenCompose(this::confirm), findBlocked());
        }
        return search.handle((_, _) -> true)
                .completeOnTimeout(false, Dashboard.CONTROLLER_MS_MAX, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Void> findBlocked() {
        return directory
                .list(ENDING)
                .thenCompose(response ->
                        response instanceof CallResult.Success<List<Listed>>(var ending)
                                ? directory
                                        .describe(ending.stream().map(Listed::id).toList())
                                        .thenAccept(all -> blocked = blockedAmong(all.values()))
                                : CompletableFuture.completedFuture(null));
    }

    /** One finding, which names the oldest. */
    private List<Finding> blockedAmong(Collection<CallResult<Description>> responses) {
        List<Description> found = new ArrayList<>();
        for (CallResult<Description> response : responses) {
            if (response instanceof CallResult.Success<Description>(var each)
                    && ENDING.states().contains(each.state())
                    && each.partitions().stream().anyMatch(isUnwritable)) {
                found.add(each);
            }
        }
        return found.stream()
                .min(Comparator.comparingLong(Description::startMs))
                .map(oldest -> List.of(blockedFinding(oldest, found.size() - 1)))
                .orElse(List.of());
    }

    private Finding blockedFinding(Description oldest, int others) {
        TopicPartition partition =
                oldest.partitions().stream()
                        .filter(isUnwritable)
                        .findFirst()
                        .orElse(oldest.partitions().getFirst());
        String what =
                "transaction of %s%s cannot end while %s is unavailable"
                        .formatted(
                                oldest.id(),
                                others == 0 ? "" : " (and " + others + " more)",
                                partition);
        return Finding.of(
                Impact.TRANSACTION_HANGS,
                "transactions/blocked",
                "a " + what,
                "A " + what,
                oldest.startMs(),
                "Its transactional id cannot begin another transaction.",
                "Start the brokers of that partition. The transaction then ends by itself.",
                Page.of("topic", partition.topic()));
    }

    private CompletableFuture<Set<Candidate>> idleIn(Collection<TopicPartition> partitions) {
        long idleSinceMs = clock.nowMs() - TransactionViewBuilder.HANGS_AFTER_MS;
        return directory
                .openIn(partitions)
                .thenApply(responses -> {
                    Set<Candidate> idle = new HashSet<>();
                    responses.forEach((partition, response) -> {
                        if (response instanceof CallResult.Success<List<Open>>(var all)) {
                            all.stream()
                                    .filter(open -> open.lastMs() <= idleSinceMs)
                                    .forEach(open -> idle.add(new Candidate(partition, open)));
                        }
                    });
                    return idle;
                });
    }

    private CompletableFuture<Void> confirm(Set<Candidate> idle) {
        if (idle.isEmpty()) {
            last = List.of();
            return CompletableFuture.completedFuture(null);
        }
        return directory
                .list(Filter.openOf(idle.stream().map(each -> each.open().producerId()).toList()))
                .thenCompose(response -> {
                    if (!(response instanceof CallResult.Success<List<Listed>>(var listed))) {
                        return CompletableFuture.completedFuture(null);
                    }
                    Set<Long> known = new HashSet<>();
                    listed.forEach(each -> known.add(each.producerId()));
                    idle.removeIf(each -> known.contains(each.open().producerId()));
                    return idleIn(idle.stream().map(Candidate::partition).distinct().toList())
                            .thenAccept(still -> {
                                still.retainAll(idle);
                                last = findings(still);
                            });
                });
    }

    /** One finding, which names the oldest. */
    private static List<Finding> findings(Set<Candidate> hanging) {
        return hanging.stream()
                .min(Comparator.comparingLong(each -> each.open().lastMs()))
                .map(oldest -> List.of(finding(oldest, hanging.size() - 1)))
                .orElse(List.of());
    }

    private static Finding finding(Candidate oldest, int others) {
        TopicPartition partition = oldest.partition();
        String where =
                "hanging transaction of producer %d in %s at offset %d%s"
                        .formatted(
                                oldest.open().producerId(),
                                partition,
                                oldest.open().startOffset(),
                                others == 0 ? "" : " (and " + others + " more)");
        String command = "taffrail transaction list --topic " + partition.topic();
        return Finding.of(
                Impact.TRANSACTION_HANGS,
                "transactions/hanging",
                "a " + where + ": run `" + command + "`",
                "A " + where,
                oldest.open().lastMs(),
                "No coordinator will complete it. read_committed consumers and compaction are blocked at"
                        + " that offset.",
                "Run \"" + command + "\", then abort it with \"taffrail transaction abort\".",
                Page.of("topic", partition.topic()));
    }
}

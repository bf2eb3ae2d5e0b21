package io.taffrail.gateway.dashboard;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Description;
import io.taffrail.gateway.clusterclient.TransactionDirectory.Open;
import io.taffrail.gateway.dashboard.TransactionViews.HeldPartition;
import io.taffrail.gateway.dashboard.TransactionViews.OpenTransaction;
import io.taffrail.gateway.dashboard.TransactionViews.TransactionPage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Combines the coordinators' and the leaders' views of open transactions. Deterministic, without
 * I/O.
 */
final class TransactionViewBuilder {

    /**
     * A leader may know a transaction that began after its coordinator was queried, or not know yet
     * that it has ended. It therefore counts as hanging only after this time without a record.
     */
    static final long HANGS_AFTER_MS = 30_000;

    private static final Comparator<TopicPartition> IN_ORDER =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final Map<TopicPartition, List<Open>> open;
    private final Map<TopicPartition, Long> heldBack;

    /**
     * @param open the open transactions that the leaders report
     * @param heldBack the offsets that {@code read_committed} consumers cannot read yet
     */
    TransactionViewBuilder(
            Map<TopicPartition, List<Open>> open, Map<TopicPartition, Long> heldBack) {
        this.open = open;
        this.heldBack = heldBack;
    }

    TransactionPage page(Collection<Description> known, long nowMs) {
        List<OpenTransaction> items = new ArrayList<>();
        Set<Long> producers = new HashSet<>();
        for (Description each : known) {
            producers.add(each.producerId());
            items.add(
                    new OpenTransaction(
                            each.id(),
                            Long.toString(each.producerId()),
                            each.producerEpoch(),
                            each.state(),
                            each.startMs(),
                            each.timeoutMs(),
                            each.partitions().stream()
                                    .sorted(IN_ORDER)
                                    .map(partition -> held(partition, each.producerId()))
                                    .toList()));
        }
        items.addAll(hanging(producers, nowMs));
        items.sort(Comparator.comparingLong(OpenTransaction::startMs));
        long records = heldBack.values().stream().mapToLong(Long::longValue).sum();
        int partitions = (int) heldBack.values().stream().filter(each -> each > 0).count();
        return new TransactionPage(items.size(), partitions, Long.toString(records), items);
    }

    private HeldPartition held(TopicPartition partition, long producerId) {
        Long records = heldBack.get(partition);
        return new HeldPartition(
                partition.topic(),
                partition.partition(),
                startOffset(partition, producerId),
                records == null ? null : records.toString());
    }

    private @Nullable String startOffset(TopicPartition partition, long producerId) {
        return open.getOrDefault(partition, List.of()).stream()
                .filter(each -> each.producerId() == producerId)
                .map(each -> Long.toString(each.startOffset()))
                .findFirst()
                .orElse(null);
    }

    /**
     * A hanging transaction is aborted separately in each partition, so it has one item per
     * partition.
     */
    private List<OpenTransaction> hanging(Set<Long> knownProducers, long nowMs) {
        List<OpenTransaction> hanging = new ArrayList<>();
        Map<TopicPartition, List<Open>> inOrder = new TreeMap<>(IN_ORDER);
        inOrder.putAll(open);
        inOrder.forEach((partition, all) -> {
            for (Open each : all) {
                boolean isHanging =
                        !knownProducers.contains(each.producerId())
                                && nowMs - each.lastMs() >= HANGS_AFTER_MS;
                if (isHanging) {
                    hanging.add(
                            new OpenTransaction(
                                    null,
                                    Long.toString(each.producerId()),
                                    each.producerEpoch(),
                                    "Hanging",
                                    each.lastMs(),
                                    null,
                                    List.of(held(partition, each.producerId()))));
                }
            }
        });
        return hanging;
    }
}

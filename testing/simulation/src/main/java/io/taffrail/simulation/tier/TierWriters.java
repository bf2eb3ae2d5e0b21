package io.taffrail.simulation.tier;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The producers of all partitions. */
final class TierWriters {
    private final Stage stage;
    private final Map<TierModel, List<TierWriter>> byPartition = new LinkedHashMap<>();
    private long nextProducerId = 1;

    TierWriters(Stage stage) {
        this.stage = stage;
    }

    /** The last four are the current ones. */
    private List<TierWriter> current(TierModel of) {
        List<TierWriter> all = byPartition.computeIfAbsent(of, _ -> new ArrayList<>());
        if (all.isEmpty() || all.getLast().isRetired()) {
            for (int i = 0; i < 4; i++) {
                all.add(new TierWriter(stage, of, nextProducerId++, i >= 2));
            }
        }
        return all.subList(all.size() - 4, all.size());
    }

    void write(TierModel to) {
        List<TierWriter> writers = current(to);
        if (stage.oneIn(8)) {
            writers.get(stage.random.nextInt(2)).repeatLastBatch();
        } else {
            // The first writes so rarely that its last batch is often not local any more.
            writers.get(stage.oneIn(60) ? 0 : 1 + stage.random.nextInt(3)).write();
        }
    }

    /** Writes one record with a new producer, which never ends its transaction. */
    void writeOne(TierModel to, boolean isTransactional) {
        new TierWriter(stage, to, nextProducerId++, isTransactional).write(1);
    }

    void repeatLastBatches(TierModel in) {
        current(in).forEach(TierWriter::repeatLastBatch);
    }

    /** Ends the transactions, and returns whether everything is acknowledged. */
    boolean finish() {
        List<TierWriter> all = byPartition.values().stream().flatMap(List::stream).toList();
        all.forEach(TierWriter::finish);
        return all.stream().allMatch(TierWriter::isDone);
    }

    void endHangingTransactions(TierModel in) {
        if (in.uncleanEpoch() >= 0) {
            stage.toLeader(
                    in,
                    leader -> {
                        var _ =
                                leader.activeProducers()
                                        .thenAccept(producers -> {
                                            for (TierWriter writer :
                                                    byPartition.getOrDefault(in, List.of())) {
                                                producers.forEach(
                                                        each -> writer.endIfHanging(leader, each));
                                            }
                                        });
                    });
        }
    }
}

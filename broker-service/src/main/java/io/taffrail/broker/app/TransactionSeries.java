package io.taffrail.broker.app;

import io.taffrail.broker.app.BrokerReading.Replica;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.metrics.Exposition;

/**
 * Metrics of the open transactions that block read_committed consumers of this broker's leader
 * partitions.
 */
final class TransactionSeries {

    private TransactionSeries() {}

    /**
     * @param nowMs Unix time in milliseconds
     */
    static void write(Exposition to, BrokerReading reading, long nowMs) {
        long open = 0;
        long oldestMs = 0;
        for (Replica replica : reading.partitions()) {
            PartitionView view = replica.view();
            if (view == null || !view.isLeader()) {
                continue;
            }
            long sinceMs = view.log().openTransactionSinceMs();
            if (sinceMs >= 0) {
                open++;
                oldestMs = Math.max(oldestMs, nowMs - sinceMs);
            }
        }
        to.gauge("taffrail_transactions_open", "Leader partitions with an open transaction")
                .add(open);
        to.gauge(
                        "taffrail_transactions_oldest_seconds",
                        "Age of the oldest open transaction; 0 if there is none")
                .add(oldestMs / 1000.0);
    }
}

package io.taffrail.gateway.schedule;

import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import java.util.function.LongConsumer;

/**
 * The gateway services that schedules depend on.
 *
 * @param transactions its loop owns all schedules
 * @param onDelivered receives each delivered record's lateness in milliseconds
 */
public record SchedulePorts(
        TransactionPorts transactions,
        PartitionReader reader,
        TopicDirectory topics,
        ClusterAdmin admin,
        LongConsumer onDelivered) {

    Loop loop() {
        return transactions.loop();
    }

    Clock clock() {
        return transactions.clock();
    }
}

package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.storage.compact.CompactorActivity;
import io.taffrail.broker.storage.read.LogCompactionStatus;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.BrokerCompaction;
import io.taffrail.protocol.wire.BrokerCompaction.Log;
import io.taffrail.protocol.wire.BrokerCompactionRequest;
import io.taffrail.protocol.wire.BrokerCompactionResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Handles BrokerCompaction v0, a Taffrail extension that reports compaction progress and compactor
 * activity. Reads only published state and opens no log.
 */
final class BrokerCompactionHandler implements ApiHandler {

    private static final int FAILED_MAX = 100;

    private final Partitions partitions;
    private final Function<Partition, @Nullable LogCompactionStatus> statuses;
    private final Supplier<@Nullable CompactorActivity> activity;

    /**
     * @param statuses a partition's compaction status; null if its log is not compacted
     * @param activity null if the broker has no compactor
     */
    BrokerCompactionHandler(
            Partitions partitions,
            Function<Partition, @Nullable LogCompactionStatus> statuses,
            Supplier<@Nullable CompactorActivity> activity) {
        this.partitions = partitions;
        this.statuses = statuses;
        this.activity = activity;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.BROKER_COMPACTION);
    }

    @Override
    public void handle(Exchange exchange) {
        List<Log> logs = logs(exchange.request(BrokerCompactionRequest.class).topic());
        CompactorActivity now = activity.get();
        exchange.respond(
                new BrokerCompactionResponse(
                        now == null
                                ? new BrokerCompaction(0, 0, 0, 0, logs)
                                : new BrokerCompaction(
                                        now.threads(),
                                        now.deadThreads(),
                                        now.runs(),
                                        now.failures(),
                                        logs)));
    }

    private List<Log> logs(@Nullable String topic) {
        List<Log> logs = new ArrayList<>();
        for (Partition partition : partitions.all()) {
            boolean mayBeWanted = topic == null || partition.id().topic().equals(topic);
            LogCompactionStatus status = mayBeWanted ? statuses.apply(partition) : null;
            if (status == null) {
                continue;
            }
            boolean isFailed = status.failure() != null && logs.size() < FAILED_MAX;
            if (topic != null || isFailed) {
                logs.add(log(partition, status));
            }
        }
        return logs;
    }

    private static Log log(Partition partition, LogCompactionStatus status) {
        PartitionView view = partition.view();
        return new Log(
                partition.id().topic(),
                partition.id().partition(),
                view != null && view.isLeader(),
                status.cleanOffset(),
                status.cleanBytes(),
                status.dirtyBytes(),
                status.compactedMs(),
                status.savedBytes(),
                status.failure());
    }
}

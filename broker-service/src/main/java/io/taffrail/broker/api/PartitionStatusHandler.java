package io.taffrail.broker.api;

import io.taffrail.broker.partition.Partition;
import io.taffrail.broker.partition.PartitionView;
import io.taffrail.broker.partition.Partitions;
import io.taffrail.broker.replication.LeaderState.FollowerLag;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.ApiCatalog;
import io.taffrail.protocol.wire.PartitionStatus;
import io.taffrail.protocol.wire.PartitionStatus.Follower;
import io.taffrail.protocol.wire.PartitionStatusRequest;
import io.taffrail.protocol.wire.PartitionStatusResponse;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Handles PartitionStatus v0, a Taffrail extension: the offsets of a partition's replicas, for a
 * gateway that traces one record. It is polled rapidly, so it reads only one partition and opens no
 * log.
 */
final class PartitionStatusHandler implements ApiHandler {

    private final Partitions partitions;

    PartitionStatusHandler(Partitions partitions) {
        this.partitions = partitions;
    }

    @Override
    public ApiRange range() {
        return ApiRange.ofExtension(ApiCatalog.PARTITION_STATUS);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(PartitionStatusRequest.class);
        Partition partition = partitions.find(request.topic(), request.partition());
        if (partition == null) {
            ErrorCode absence = partitions.notFoundError(request.topic(), request.partition());
            exchange.respond(PartitionStatusResponse.error(ErrorTable.code(absence)));
            return;
        }
        // Runs on the partition's loop, so that the view is consistent with the follower offsets.
        partition
                .followerLags()
                .thenAccept(lags -> exchange.respond(status(partition.view(), lags)));
    }

    private static PartitionStatusResponse status(
            @Nullable PartitionView view, Map<Integer, FollowerLag> lags) {
        if (view == null || !view.isLeader()) {
            return PartitionStatusResponse.error(ErrorTable.code(ErrorCode.NOT_LEADER_OR_FOLLOWER));
        }
        List<Follower> followers =
                lags.entrySet().stream()
                        .map(entry -> new Follower(entry.getKey(), entry.getValue().endOffset()))
                        .toList();
        return PartitionStatusResponse.of(
                new PartitionStatus(
                        view.leaderEpoch(),
                        view.log().endOffset(),
                        view.log().syncedOffset(),
                        view.highWatermark(),
                        followers));
    }
}

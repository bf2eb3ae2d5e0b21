package io.taffrail.gateway.unread;

import io.taffrail.gateway.clusterclient.BrokerProbe;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.metadata.CoordinatedTopics;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.wire.ExpiredOffsetsRequest;
import io.taffrail.protocol.wire.ExpiredOffsetsResponse;
import io.taffrail.protocol.wire.ExpiredRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Follows what the brokers' retention deletes, with one request to each broker. */
final class ExpiryFeed {
    /** A frozen broker must not delay the others. */
    private static final long WAIT_MS = 500;

    private final BrokerProbe brokers;
    private final Map<Integer, ExpiredOffsetsRequest> cursors = new HashMap<>();
    private final Map<Integer, CompletableFuture<CallResult<ExpiredOffsetsResponse>>> polls =
            new HashMap<>();
    private List<Integer> owners = List.of();

    ExpiryFeed(BrokerProbe brokers) {
        this.brokers = brokers;
    }

    /**
     * Returns all ranges again when groups have moved, because their last gateway may have failed.
     */
    List<ExpiredRange> next(MetadataImage image) {
        List<Integer> current = owners(image);
        if (!current.equals(owners)) {
            owners = current;
            cursors.clear();
            polls.clear();
        }
        for (NodeImage broker : image.brokers()) {
            var _ =
                    polls.computeIfAbsent(
                            broker.id(),
                            id ->
                                    brokers.expiredOffsets(
                                            id,
                                            cursors.getOrDefault(id, ExpiredOffsetsRequest.ALL)));
        }
        CompletableFuture.allOf(polls.values().toArray(CompletableFuture<?>[]::new))
                .completeOnTimeout(null, WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
        List<ExpiredRange> ranges = new ArrayList<>();
        Map.copyOf(polls)
                .forEach((broker, poll) -> {
                    if (poll.isDone() && polls.remove(broker, poll)) {
                        poll.join()
                                .accept(
                                        response -> {
                                            cursors.put(broker, response.next());
                                            ranges.addAll(response.ranges());
                                        },
                                        _ -> {});
                    }
                });
        return ranges;
    }

    /** A coordinator partition gets a new epoch with each owner. */
    private static List<Integer> owners(MetadataImage image) {
        List<PartitionImage> coordinated =
                image.topic(CoordinatedTopics.CONSUMER_OFFSETS) instanceof TopicImage topic
                        ? topic.partitions()
                        : List.of();
        return Stream.concat(
                        image.gateways().stream().map(NodeImage::id),
                        coordinated.stream().map(PartitionImage::leaderEpoch))
                .toList();
    }
}

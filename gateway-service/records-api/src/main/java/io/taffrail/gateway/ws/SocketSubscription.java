package io.taffrail.gateway.ws;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.stream.SubscriptionRunner;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An active subscription of a socket.
 *
 * @param number identifies it in binary frames
 * @param group null for a subscription without a group
 */
record SocketSubscription(
        SubscriptionRunner runner,
        SubscribeOptions options,
        int number,
        SocketSink sink,
        @Nullable GroupSubscription group) {
    void stop() {
        if (group == null) {
            runner.stop();
        } else {
            group.stop();
        }
    }

    /**
     * Seeks the partitions that the position specifies, or all of them. Blocks until the offsets
     * are known.
     */
    CallResult<?> seek(StartPosition to, Subscriptions subscriptions) {
        CallResult<List<TopicPartition>> read =
                group == null
                        ? subscriptions.partitions(options.permission(), options.partitions())
                        : CallResult.of(group.reading());
        return read.flatMap(all -> partitionsToSeek(to, all))
                .flatMap(partitions -> subscriptions.positions(partitions, to, options.isolation()))
                .map(offsets -> {
                    if (group == null) {
                        runner.submit(subscription -> subscription.seek(offsets));
                    } else {
                        group.seek(offsets);
                    }
                    return offsets;
                });
    }

    private static CallResult<List<TopicPartition>> partitionsToSeek(
            StartPosition to, List<TopicPartition> read) {
        List<TopicPartition> named =
                to instanceof StartPosition.At at ? List.copyOf(at.nextOffsets().keySet()) : read;
        if (read.isEmpty()) {
            return CallResult.failure(
                    ErrorCode.ILLEGAL_GENERATION,
                    "the member has no partition to seek in: wait for \"assigned\"");
        }
        List<TopicPartition> others = new ArrayList<>(named);
        others.removeAll(new HashSet<>(read));
        return others.isEmpty()
                ? CallResult.of(named)
                : CallResult.failure(
                        ErrorCode.INVALID_REQUEST,
                        "the subscription does not read "
                                + others
                                + ", so the seek was not applied: specify only its own partitions");
    }
}

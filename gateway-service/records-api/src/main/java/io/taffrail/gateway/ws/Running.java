package io.taffrail.gateway.ws;

import io.taffrail.gateway.consume.GroupSubscription;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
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
 * @param number identifies it in binary frames
 * @param group null for a subscription without a group
 */
record Running(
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
    Answer<?> seek(StartPosition to, Subscriptions subscriptions) {
        Answer<List<TopicPartition>> read =
                group == null
                        ? subscriptions.partitions(options.right(), options.partitions())
                        : Answer.of(group.reading());
        return read.flatMap(all -> sought(to, all))
                .flatMap(partitions -> subscriptions.positions(partitions, to, options.isolation()))
                .map(offsets -> {
                    if (group == null) {
                        runner.tell(subscription -> subscription.seek(offsets));
                    } else {
                        group.seek(offsets);
                    }
                    return offsets;
                });
    }

    private static Answer<List<TopicPartition>> sought(
            StartPosition to, List<TopicPartition> read) {
        List<TopicPartition> named =
                to instanceof StartPosition.At at ? List.copyOf(at.nextOffsets().keySet()) : read;
        if (read.isEmpty()) {
            return Answer.refused(
                    ErrorCode.ILLEGAL_GENERATION,
                    "the member has no partition to seek in: wait for \"assigned\"");
        }
        List<TopicPartition> others = new ArrayList<>(named);
        others.removeAll(new HashSet<>(read));
        return others.isEmpty()
                ? Answer.of(named)
                : Answer.refused(
                        ErrorCode.INVALID_REQUEST,
                        "the subscription does not read "
                                + others
                                + ", so the seek was not applied: specify only its own partitions");
    }
}

package io.taffrail.gateway.ws;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.GroupOptions;
import io.taffrail.gateway.consume.GroupServices;
import io.taffrail.gateway.consume.ReaderStart;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.queue.QueueWorker;
import io.taffrail.gateway.queue.Settlement;
import io.taffrail.gateway.rest.write.FrameKey;
import io.taffrail.gateway.stream.Credit;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.SubscribeOptions;
import io.taffrail.gateway.transaction.AtomicWrite;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A client command, sent in one frame. {@code id} is the client's identifier for the operation, or
 * empty.
 */
sealed interface Command {

    String id();

    /**
     * @param group null for a subscription without a group
     * @param creditRecords {@link io.taffrail.gateway.stream.Credit#UNLIMITED} if not specified
     */
    record Subscribe(
            String id,
            SubscribeOptions options,
            @Nullable GroupOptions group,
            long creditRecords,
            long creditBytes)
            implements Command {
        CallResult<ReaderStart> resolve(GroupServices services) {
            return services.resolve(options, group, new Credit(creditRecords, creditBytes));
        }
    }

    /** Acknowledges the last processed record of each partition. */
    record Ack(String id, Map<TopicPartition, Long> lastOffsets) implements Command {}

    /** Subscribes to a queue. */
    record Work(
            String id, String topic, String group, QueueWorker.Options options, long creditRecords)
            implements Command {}

    /** Acknowledges, releases, rejects or renews records of a queue. */
    record Settle(String id, Settlement settlement) implements Command {}

    record Grant(String id, long records, long bytes) implements Command {}

    record Seek(String id, StartPosition from) implements Command {}

    record Pause(String id) implements Command {}

    record Resume(String id) implements Command {}

    record Unsubscribe(String id) implements Command {}

    record Produce(
            String id,
            String topic,
            ProduceAcks acks,
            List<NewRecord> records,
            @Nullable FrameKey key)
            implements Command {}

    /** Atomically writes records to any topics and commits group offsets. */
    record Transact(String id, AtomicWrite write, @Nullable FrameKey key) implements Command {}

    /**
     * A produce or transaction frame that cannot be parsed.
     *
     * @param offsets null if they cannot be read either
     */
    record InvalidWrite(String id, String why, @Nullable AtomicWrite offsets) implements Command {}

    /**
     * Watches a group's lag.
     *
     * @param group null for all groups
     */
    record WatchLag(String id, @Nullable String group) implements Command {}

    /** Authenticates a client that cannot set HTTP headers. */
    record Authenticate(String id, String token) implements Command {

        /** Omits the token, which must not be logged. */
        @Override
        public String toString() {
            return "auth " + id;
        }
    }

    record Ping(String id) implements Command {}
}

package io.taffrail.gateway.consume;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.consume.MemberPartitions.Lease;
import io.taffrail.gateway.stream.Positions;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.gateway.stream.Subscriptions;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Sleeper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a consumer's {@code from} resolved to when it subscribed. Its partitions are
 * assigned later, and resolving {@code latest} only then would skip the records in between.
 * Thread-safe.
 */
public final class FirstOffsets {
    /**
     * Enough for a new topic to get leaders. An offline partition must not cause a member to be
     * rejected.
     */
    private static final int ATTEMPTS_MAX = 6;

    private static final Backoff BACKOFF = new Backoff(25, 400);
    private static final long RESPONSE_MS = 2_000;

    private final Subscriptions subscriptions;
    private final @Nullable StartPosition from;
    private final Isolation isolation;
    private final Map<UUID, Integer> partitionCounts = new ConcurrentHashMap<>();
    private final Map<TopicPartition, Long> offsets = new ConcurrentHashMap<>();
    private volatile boolean isClusterKnown = true;

    /**
     * @param from where to start without a committed offset; null when the client must choose
     */
    FirstOffsets(Subscriptions subscriptions, @Nullable StartPosition from, Isolation isolation) {
        this.subscriptions = subscriptions;
        this.from = from;
        this.isolation = isolation;
    }

    @Nullable StartPosition from() {
        return from;
    }

    /** Whether it holds a start that a later subscription could resolve differently. */
    boolean hasOffsets() {
        return !offsets.isEmpty();
    }

    Positions positions() {
        return subscriptions.positions(isolation);
    }

    /** Resolves all partitions of topics that the consumer did not read before. Blocks. */
    void subscribe(Collection<String> topics) {
        countPartitions(Set.copyOf(topics)::contains);
        List<TopicPartition> partitions = new ArrayList<>();
        for (String name : topics) {
            TopicImage topic = subscriptions.image().topic(name);
            if (topic != null) {
                topic.partitions()
                        .forEach(
                                each -> partitions.add(new TopicPartition(name, each.partition())));
            }
        }
        resolve(partitions);
    }

    /** The partitions that these topics have now are not {@linkplain #isNew new}. */
    void countPartitions(Predicate<String> topics) {
        MetadataImage image = subscriptions.image();
        if (image.clusterId().isEmpty()) {
            isClusterKnown = false;
        }
        for (TopicImage topic : image.topics()) {
            if (topics.test(topic.name())) {
                partitionCounts.put(topic.id(), topic.partitions().size());
            }
        }
    }

    /** Blocks. A partition whose leader does not respond is resolved when it is assigned. */
    void resolve(List<TopicPartition> partitions) {
        if (from == null
                || from instanceof StartPosition.Earliest
                || from instanceof StartPosition.At) {
            return;
        }
        partitions.forEach(offsets::remove);
        Sleeper sleeper = subscriptions.fetches().reader().sleeper();
        List<TopicPartition> open = new ArrayList<>(partitions);
        for (int attempt = 0; attempt < ATTEMPTS_MAX && !open.isEmpty(); attempt++) {
            if (attempt > 0) {
                sleeper.sleep(BACKOFF.delayMs(attempt));
            }
            CompletableFuture<Void> stored = positions().query(from, open).thenAccept(this::store);
            sleeper.await(stored, RESPONSE_MS);
            if (!stored.isDone()) {
                return;
            }
            open.removeIf(offsets::containsKey);
        }
    }

    private void store(Map<TopicPartition, CallResult<Long>> responses) {
        responses.forEach((partition, response) ->
                response.accept(offset -> offsets.put(partition, offset), _ -> {}));
    }

    /** Whether the partition or its topic was created after the consumer subscribed. */
    boolean isNew(Lease lease) {
        return isClusterKnown
                && lease.partition.partition() >= partitionCounts.getOrDefault(lease.topicId, 0);
    }

    /** The start of a partition that is not new, or null if it has not been resolved. */
    @Nullable Long of(Lease lease) {
        return partitionCounts.containsKey(lease.topicId) ? offsets.get(lease.partition) : null;
    }
}

package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The shared fetches of this gateway. Each starts with a partition's first subscriber and ends when
 * the last one leaves. Any thread may join or leave.
 */
public final class SharedFetches {

    private final PartitionReader committed;
    private final PartitionReader uncommitted;
    private final FeedLimits limits;
    private final KnownSchemas schemas;
    private final Semaphore catchUpReads;
    private final EncodingMemory encodings;
    private final AtomicLong ringBytes = new AtomicLong();
    private final Map<Feed, SharedFetch> fetches = new HashMap<>();
    private final Set<SubscriptionRunner> running = ConcurrentHashMap.newKeySet();
    private volatile int size;

    /** One partition at one isolation level. */
    private record Feed(TopicPartition partition, @Nullable UUID topicId, Isolation isolation) {}

    /** For records without schemas. */
    public SharedFetches(PartitionReader reader, FeedLimits limits) {
        this(reader, KnownSchemas.NONE, limits);
    }

    /**
     * @param schemas the schemas that the records may use
     */
    public SharedFetches(PartitionReader reader, KnownSchemas schemas, FeedLimits limits) {
        this.schemas = schemas;
        this.committed = reader.of(Isolation.COMMITTED);
        this.uncommitted = reader.of(Isolation.UNCOMMITTED);
        this.limits = limits;
        this.encodings = new EncodingMemory(limits);
        this.catchUpReads = new Semaphore(limits.catchUpReads());
    }

    synchronized SharedFetch join(
            Subscription.Cursor cursor, Isolation isolation, Wakeup subscriber) {
        TopicPartition partition = cursor.partition();
        var feed = new Feed(partition, cursor.topicId(), isolation);
        SharedFetch fetch = fetches.get(feed);
        if (fetch == null || fetch.ring().failure() != null) {
            // A failed fetch has ended; the next one may succeed.
            fetch =
                    new SharedFetch(
                            partition,
                            reader(isolation),
                            schemas,
                            limits,
                            this::size,
                            ringBytes,
                            encodings);
            fetches.put(feed, fetch);
            size = fetches.size();
            fetch.start();
        }
        fetch.add(subscriber);
        return fetch;
    }

    synchronized void leave(
            Subscription.Cursor cursor, Isolation isolation, SharedFetch fetch, Wakeup subscriber) {
        if (fetch.remove(subscriber)) {
            fetch.stop();
            fetches.remove(new Feed(cursor.partition(), cursor.topicId(), isolation), fetch);
            size = fetches.size();
        }
    }

    void opened(SubscriptionRunner subscription) {
        running.add(subscription);
    }

    void closed(SubscriptionRunner subscription) {
        running.remove(subscription);
    }

    /** Runs the time-dependent checks of subscriptions. Called about once a second. */
    public void tick() {
        running.forEach(SubscriptionRunner::tick);
        encodings.tick();
    }

    /** The number of streamed partitions. */
    public int size() {
        return size;
    }

    /** The memory of records buffered for subscribers that are slightly behind. */
    public long keptBytes() {
        return ringBytes.get() + encodings.cachedBytes();
    }

    /** The {@code read_committed} reader. */
    public PartitionReader reader() {
        return committed;
    }

    public PartitionReader reader(Isolation isolation) {
        return isolation == Isolation.COMMITTED ? committed : uncommitted;
    }

    /** Starts the threads of subscriptions. */
    Executor threads() {
        return committed.sleeper()::start;
    }

    /** The schemas that the fetched records may use. */
    public KnownSchemas schemas() {
        return schemas;
    }

    EncodingMemory encodings() {
        return encodings;
    }

    FeedLimits limits() {
        return limits;
    }

    /** One permit for each subscription that holds its own chunk. */
    Semaphore catchUpReads() {
        return catchUpReads;
    }
}

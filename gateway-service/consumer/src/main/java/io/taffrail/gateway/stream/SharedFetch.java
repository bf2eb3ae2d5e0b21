package io.taffrail.gateway.stream;

import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.ReadCursor;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The long poll at the end of a partition, shared by all its subscribers. A bounded ring keeps the
 * newest chunks. A subscriber that is further behind reads by itself and joins when it has caught
 * up, so that a slow subscriber does not delay the others.
 *
 * <p>The ring is replaced as a whole by the fetch's thread and read by any.
 */
final class SharedFetch {

    private static final FetchedChunk[] NO_CHUNKS = {};
    private static final int CHUNKS_MAX = 512;
    private static final int BACKOFF_MS = 100;

    private final TopicPartition partition;
    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final FeedLimits limits;
    private final IntSupplier followed;
    private final Set<Wakeup> subscribers = ConcurrentHashMap.newKeySet();
    private volatile boolean isStopped;

    private volatile Ring ring = new Ring(NO_CHUNKS, -1, -1, null);

    /**
     * What there is to read now.
     *
     * @param startOffset the oldest offset in the ring; -1 before the end of the log is known
     * @param endOffset the offset that the next fetch asks for
     * @param failure why there will be no more, or null
     */
    record Ring(
            FetchedChunk[] chunks, long startOffset, long endOffset, @Nullable Rejected failure) {

        @Nullable FetchedChunk covering(long offset) {
            return FetchedChunk.covering(chunks, offset);
        }
    }

    /**
     * @param followed how many partitions share the memory
     */
    SharedFetch(
            TopicPartition partition,
            PartitionReader reader,
            KnownSchemas schemas,
            FeedLimits limits,
            IntSupplier followed) {
        this.schemas = schemas;
        this.followed = followed;
        this.partition = partition;
        this.reader = reader;
        this.limits = limits;
    }

    void start() {
        Thread.ofVirtual().name("fetch-" + partition).start(this::run);
    }

    void stop() {
        isStopped = true;
    }

    void add(Wakeup subscriber) {
        subscribers.add(subscriber);
    }

    /**
     * @return whether no subscriber is left
     */
    boolean remove(Wakeup subscriber) {
        subscribers.remove(subscriber);
        return subscribers.isEmpty();
    }

    Ring ring() {
        return ring;
    }

    private void run() {
        while (!isStopped && ring.failure() == null) {
            if (ring.endOffset() < 0) {
                findEnd();
            } else {
                fetch();
            }
        }
    }

    private void findEnd() {
        reader.offset(partition, PartitionReader.LATEST)
                .join()
                .accept(end -> replace(NO_CHUNKS, end, end), why -> onFailure(Read.failure(why)));
    }

    private void fetch() {
        int fetchBytes = limits.fetchBytesOf(followed.getAsInt());
        switch (new ReadCursor(reader, partition, ring.endOffset())
                .read(fetchBytes, limits.fetchWaitMs())
                .join()) {
            case Read.Records records -> append(records);
            case Read.CaughtUp _ -> letGoOfWhatTheOthersNeed();
            case Read.Failure failure -> onFailure(failure);
        }
    }

    private void append(Read.Records records) {
        FetchedChunk chunk;
        try {
            chunk = FetchedChunk.of(records, schemas);
        } catch (CorruptBatchException e) {
            fail(Read.corrupt(e));
            return;
        }
        FetchedChunk[] before = ring.chunks();
        FetchedChunk[] all = Arrays.copyOf(before, before.length + 1);
        all[before.length] = chunk;
        // Subscribers have not seen the newest yet, however large it is.
        FetchedChunk[] after =
                Arrays.copyOfRange(all, Math.min(firstKept(all), before.length), all.length);
        replace(after, after[0].firstOffset(), chunk.nextOffset());
    }

    /** Nothing new came for a while, and more partitions may share the memory than before. */
    private void letGoOfWhatTheOthersNeed() {
        FetchedChunk[] all = ring.chunks();
        int from = firstKept(all);
        if (from > 0) {
            long startOffset = from < all.length ? all[from].firstOffset() : ring.endOffset();
            FetchedChunk[] kept = Arrays.copyOfRange(all, from, all.length);
            ring = new Ring(kept, startOffset, ring.endOffset(), null);
        }
    }

    /** From which of the chunks on there is room for all that follow. */
    private int firstKept(FetchedChunk[] chunks) {
        long memoryBytesMax = limits.memoryBytesOf(followed.getAsInt());
        long batchBytes = 0;
        long memoryBytes = 0;
        for (int i = chunks.length - 1; i >= 0; i--) {
            batchBytes += chunks[i].weightBytes();
            memoryBytes += chunks[i].memoryBytes();
            if (batchBytes > limits.ringBytes()
                    || memoryBytes > memoryBytesMax
                    || chunks.length - i > CHUNKS_MAX) {
                return i + 1;
            }
        }
        return 0;
    }

    /** The memory of the chunks that are there now. */
    long keptBytes() {
        long bytes = 0;
        for (FetchedChunk chunk : ring.chunks()) {
            bytes += chunk.memoryBytes();
        }
        return bytes;
    }

    private void onFailure(Read.Failure failure) {
        switch (failure) {
            case Read.OutOfRange _ -> replace(NO_CHUNKS, -1, -1);
            case Read.Failed(Rejected why) -> fail(why);
            case Read.NotAvailable _ -> reader.sleeper().sleep(BACKOFF_MS);
        }
    }

    private void fail(Rejected rejected) {
        ring = new Ring(NO_CHUNKS, ring.startOffset(), ring.endOffset(), rejected);
        wakeAll();
    }

    private void replace(FetchedChunk[] chunks, long startOffset, long endOffset) {
        ring = new Ring(chunks, startOffset, endOffset, null);
        wakeAll();
    }

    private void wakeAll() {
        for (Wakeup subscriber : subscribers) {
            subscriber.signal();
        }
    }
}

package io.taffrail.gateway.stream;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.CorruptBatchException;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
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
    private final AtomicLong totalRingBytes;
    private final EncodingMemory encodings;
    private final Set<Wakeup> subscribers = ConcurrentHashMap.newKeySet();
    private final AtomicLong logStartOffset = new AtomicLong(-1);
    private volatile boolean isStopped;

    /** The latest erasure that a subscriber has reported. */
    private final AtomicLong erasure = new AtomicLong();

    private volatile Outdated outdated = new Outdated(0, -1);

    /** The offsets below this end were fetched before that erasure. */
    private record Outdated(long erasure, long endOffset) {}

    /** The memory of the ring. Owned by the fetch's thread. */
    private long keptBytes;

    private volatile Ring ring = new Ring(NO_CHUNKS, -1, -1, null);

    /**
     * The records that are available now.
     *
     * @param startOffset the oldest offset in the ring; -1 until the log end is known
     * @param endOffset the offset of the next fetch
     * @param failure the error that ended the fetch, or null
     */
    record Ring(
            FetchedChunk[] chunks, long startOffset, long endOffset, @Nullable Rejection failure) {

        @Nullable FetchedChunk covering(long offset) {
            return FetchedChunk.covering(chunks, offset);
        }

        /** Whether a subscriber at that offset needs no fetch of its own. */
        boolean serves(long offset) {
            return offset == endOffset
                    || (offset >= startOffset && offset < endOffset && chunks.length > 0);
        }
    }

    /**
     * @param followed how many partitions share the memory
     * @param totalRingBytes counts the memory of all rings
     */
    SharedFetch(
            TopicPartition partition,
            PartitionReader reader,
            KnownSchemas schemas,
            FeedLimits limits,
            IntSupplier followed,
            AtomicLong totalRingBytes,
            EncodingMemory encodings) {
        this.totalRingBytes = totalRingBytes;
        this.encodings = encodings;
        this.schemas = schemas;
        this.followed = followed;
        this.partition = partition;
        this.reader = reader;
        this.limits = limits;
    }

    void start() {
        reader.sleeper().start(this::run);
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

    /** Whether the offset is below the last known log start, so that no cache may serve it. */
    boolean isDeleted(long offset) {
        return offset < logStartOffset.get();
    }

    /**
     * Whether that ring can have an erased record at the offset. It keeps such chunks, so that
     * subscribers that are slightly behind do not count as slow.
     *
     * @param hiddenSequence the topic's, in the current metadata
     */
    boolean isOutdated(Ring seen, long offset, long hiddenSequence) {
        Outdated known = outdated;
        if (known.erasure() < hiddenSequence) {
            erasure.accumulateAndGet(hiddenSequence, Math::max);
            return offset < seen.endOffset();
        }
        return offset < Math.min(known.endOffset(), seen.endOffset());
    }

    /** Requests the log start now, and returns whether the leader has reported it. Blocks. */
    boolean refreshLogStart() {
        return reader.offset(partition, PartitionReader.EARLIEST)
                        .join()
                        .map(start -> logStartOffset.accumulateAndGet(start, Math::max))
                instanceof CallResult.Success<Long>;
    }

    private void run() {
        while (!isStopped && ring.failure() == null) {
            long latest = erasure.get();
            if (latest != outdated.erasure() || ring.endOffset() < outdated.endOffset()) {
                outdated = new Outdated(latest, ring.endOffset());
            }
            if (ring.endOffset() < 0) {
                findEnd();
            } else {
                fetch();
            }
        }
        totalRingBytes.addAndGet(-keptBytes);
    }

    private void findEnd() {
        logStartOffset.set(-1);
        reader.offset(partition, PartitionReader.LATEST)
                .join()
                .accept(end -> replace(NO_CHUNKS, end, end), why -> onFailure(Read.failure(why)));
    }

    private Read read(PartitionReader limited) {
        int fetchBytes = limits.fetchBytesOf(followed.getAsInt());
        var cursor = new ReadCursor(limited, partition, ring.endOffset());
        Read read = cursor.read(fetchBytes, limits.fetchWaitMs()).join();
        logStartOffset.accumulateAndGet(cursor.logStartOffset(), Math::max);
        return read;
    }

    private void fetch() {
        try (var large = new LargeBatchMemory()) {
            switch (large.read(reader, this::read)) {
                case Read.Records records -> append(records);
                case Read.CaughtUp _ -> shrinkToShare();
                case Read.Failure failure -> onFailure(failure);
            }
        }
    }

    private void append(Read.Records records) {
        FetchedChunk[] added;
        try {
            added =
                    FetchedChunk.split(records, schemas, CHUNKS_MAX, this::onEncoded)
                            .toArray(NO_CHUNKS);
        } catch (CorruptBatchException e) {
            fail(Read.corrupt(e));
            return;
        }
        long endOffset = added[added.length - 1].nextOffset();
        long addedBytes = memoryBytes(added);
        if (addedBytes > limits.batchBytesOf(followed.getAsInt())
                && totalRingBytes.get() - keptBytes + addedBytes > limits.memoryBytes()) {
            // No room for these: subscribers fetch them themselves, and have not fallen behind.
            replace(NO_CHUNKS, records.fromOffset(), endOffset);
            return;
        }
        FetchedChunk[] before = ring.chunks();
        FetchedChunk[] all = Arrays.copyOf(before, before.length + added.length);
        System.arraycopy(added, 0, all, before.length, added.length);
        // Subscribers have not seen the newest yet, so they may exceed the partition's share.
        FetchedChunk[] after =
                Arrays.copyOfRange(all, Math.min(firstKept(all), before.length), all.length);
        replace(after, after[0].firstOffset(), endOffset);
    }

    private void onEncoded(EncodedRecords records) {
        encodings.cache(records);
        reader.onWeaklyCached(records);
    }

    /**
     * Shrinks an idle ring to its share, because more partitions may share the memory than before.
     */
    private void shrinkToShare() {
        FetchedChunk[] all = ring.chunks();
        int from = firstKept(all);
        if (from > 0) {
            long startOffset = from < all.length ? all[from].firstOffset() : ring.endOffset();
            FetchedChunk[] kept = Arrays.copyOfRange(all, from, all.length);
            set(new Ring(kept, startOffset, ring.endOffset(), null));
        }
    }

    /** The index of the oldest chunk to keep, such that it and all later chunks fit the limits. */
    private int firstKept(FetchedChunk[] chunks) {
        long memoryBytesMax = limits.batchBytesOf(followed.getAsInt());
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

    private void set(Ring next) {
        long bytes = memoryBytes(next.chunks());
        totalRingBytes.addAndGet(bytes - keptBytes);
        keptBytes = bytes;
        ring = next;
    }

    private static long memoryBytes(FetchedChunk[] chunks) {
        long bytes = 0;
        for (FetchedChunk chunk : chunks) {
            bytes += chunk.memoryBytes();
        }
        return bytes;
    }

    private void onFailure(Read.Failure failure) {
        switch (failure) {
            case Read.OutOfRange _ -> replace(NO_CHUNKS, -1, -1);
            case Read.Failed(Rejection why) -> fail(why);
            case Read.NotAvailable _ -> reader.sleeper().sleep(BACKOFF_MS);
        }
    }

    private void fail(Rejection rejection) {
        set(new Ring(NO_CHUNKS, ring.startOffset(), ring.endOffset(), rejection));
        wakeAll();
    }

    private void replace(FetchedChunk[] chunks, long startOffset, long endOffset) {
        set(new Ring(chunks, startOffset, endOffset, null));
        wakeAll();
    }

    private void wakeAll() {
        for (Wakeup subscriber : subscribers) {
            subscriber.signal();
        }
    }
}

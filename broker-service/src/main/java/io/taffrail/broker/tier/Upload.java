package io.taffrail.broker.tier;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.disk.ReadableFile;
import io.taffrail.kernel.metadata.TierImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Copies a range of a local log to the object store: the records, then any full pages, then a new
 * index. No reader uses them before the controller has committed the result. It runs on the upload
 * worker, because it reads the disk. If an object fails, the result has those before it.
 */
public final class Upload {
    /** Room for the headers of blocks, and for some aborted transactions. */
    private static final int SLACK_BYTES = 4 << 10;

    /** No object is added after this time, so that a slow upload is committed in parts. */
    private static final long ADDING_MS = 15_000;

    private final RemotePartition partition;
    private final Tiering tiering;
    private final TierLimits limits;
    private final Executor worker;
    private final TierImage before;
    private final LogView log;
    private final long startOffset;
    private final long endOffset;
    private final int leaderEpoch;
    private final long nonce;
    private final long nowMs;
    private final long beganMs;
    private final List<Put> objects = new ArrayList<>();
    private final List<Extent> added = new ArrayList<>();
    private final CompletableFuture<Void> read = new CompletableFuture<>();
    private UploadedBatches batches;
    private Downloads.@Nullable WholeIndex earlier;
    private long addedBytes;

    /** An object of records that has been sent. */
    private record Put(List<Source> sources, CompletableFuture<Void> done) {}

    /** The batches of the next block, and the aborted transactions that may have records in it. */
    private record Source(LogSlice slice, ReadableFile file, List<AbortedTransaction> aborted) {
        long sizeBytes() {
            return Block.sizeBytes(slice.sizeInBytes(), aborted.size());
        }
    }

    /**
     * @param endOffset at most the last stable offset
     */
    public Upload(RemoteLog remote, LogView log, long endOffset, int leaderEpoch) {
        this.partition = remote.partition();
        this.tiering = partition.tiering;
        this.limits = tiering.ports.limits();
        this.worker = tiering.ports.worker();
        this.before = remote.tier();
        this.log = log;
        this.startOffset = startOffset(before, log);
        this.endOffset = endOffset;
        this.leaderEpoch = leaderEpoch;
        this.nonce = tiering.ports.nonces().getAsLong();
        this.nowMs = tiering.ports.clock().nowMs();
        this.beganMs = tiering.ports.stopwatchMs();
        this.batches = new UploadedBatches(startOffset, nowMs);
    }

    /** The first offset that is not uploaded. */
    public static long startOffset(TierImage tier, LogView log) {
        return Math.max(tier.endOffset(), log.logStartOffset());
    }

    /**
     * The epoch of the record before the offset, or -1. Replicas of a compacted log can disagree on
     * it although they have the same records.
     */
    public static int epochBefore(long offset, LogView log) {
        return log.compacted().cleanOffset() > 0 ? -1 : log.leaderEpochs().epochOf(offset - 1);
    }

    /**
     * Completes with the tier to commit, or with the current one if the range has no whole batch.
     */
    public CompletableFuture<TierImage> run(long producerExpirationMs) {
        CompletableFuture<Void> loaded =
                before.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : tiering.downloads
                                .wholeIndex(partition.folder, before)
                                .thenAccept(whole -> {
                                    earlier = whole;
                                    batches.continueFrom(whole);
                                });
        return loaded.thenComposeAsync(
                        _ -> {
                            reserveNextObject();
                            return read;
                        },
                        worker)
                .thenCompose(_ ->
                        allOf(objects.stream().map(Put::done).toList()).exceptionally(_ -> null))
                .thenComposeAsync(_ -> keepStored(), worker)
                .thenComposeAsync(
                        _ ->
                                added.isEmpty()
                                        ? CompletableFuture.completedFuture(before)
                                        : putIndex(producerExpirationMs),
                        worker);
    }

    private static CompletableFuture<Void> allOf(List<CompletableFuture<Void>> requests) {
        return CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new));
    }

    private void reserveNextObject() {
        try {
            boolean isOver =
                    !objects.isEmpty()
                            && (tiering.ports.stopwatchMs() - beganMs >= ADDING_MS
                                    || objects.stream()
                                            .anyMatch(
                                                    each -> each.done.isCompletedExceptionally()));
            int objectBytes = Math.min(limits.objectBytes(), tiering.uploadWindow.bytes());
            Source first = isOver ? null : nextSource(objectBytes);
            if (first == null) {
                read.complete(null);
                return;
            }
            long leftBytes =
                    log.bytesFrom(batches.endOffset()) - log.bytesFrom(endOffset) + SLACK_BYTES;
            int capacity =
                    Math.toIntExact(
                            Math.max(
                                    first.sizeBytes(),
                                    Math.min(objectBytes + SLACK_BYTES, leftBytes)));
            var _ =
                    tiering.uploadRate
                            .acquire(capacity)
                            .thenCompose(_ -> tiering.uploadWindow.acquire(capacity))
                            .thenCompose(_ -> reserveMemory(UploadBuffers.sizeFor(capacity)))
                            .thenRunAsync(() -> putObject(first, objectBytes, capacity), worker);
        } catch (IOException | RuntimeException e) {
            read.completeExceptionally(e);
        }
    }

    private CompletableFuture<Void> reserveMemory(int bytes) {
        var granted = new CompletableFuture<Void>();
        if (tiering.uploadMemory.reserve(bytes, () -> granted.complete(null))) {
            granted.complete(null);
        }
        return granted;
    }

    private void release(int bytes) {
        tiering.uploadMemory.release(UploadBuffers.sizeFor(bytes));
        tiering.uploadWindow.release(bytes);
    }

    private @Nullable Source nextSource(int objectBytes) throws IOException {
        if (addedBytes < limits.uploadBytes()
                && log.read(
                                batches.endOffset(),
                                Math.min(limits.blockBytes(), objectBytes),
                                endOffset,
                                true)
                        instanceof LogSlice slice
                && slice.file() instanceof ReadableFile file) {
            return new Source(slice, file, log.abortedIn(slice, endOffset));
        }
        return null;
    }

    private void putObject(Source first, int objectBytes, int capacity) {
        try {
            ByteBuffer object = ByteBuffer.wrap(tiering.uploadBuffers.take(capacity), 0, capacity);
            var sources = new ArrayList<Source>();
            var blocks = new ArrayList<Function<ObjectName, Extent>>();
            for (Source next = first;
                    next != null && next.sizeBytes() <= object.remaining();
                    next = object.position() < objectBytes ? nextSource(objectBytes) : null) {
                sources.add(next);
                blocks.add(addBlock(object, next));
            }
            ObjectName name = name(ObjectName.Kind.RECORDS, batches.endOffset());
            blocks.forEach(block -> added.add(block.apply(name)));
            objects.add(
                    new Put(
                            sources,
                            tiering.uploadWindow
                                    .measured(put(name, object.array(), object.position()))
                                    .thenRun(() -> tiering.uploadBuffers.reuse(object.array()))
                                    .whenComplete((_, _) -> release(capacity))));
        } catch (IOException | RuntimeException e) {
            release(capacity);
            read.completeExceptionally(e);
            return;
        }
        reserveNextObject();
    }

    /** Gives up the objects from the first failed one on. Fails if none is left. */
    private CompletableFuture<Void> keepStored() {
        List<Put> stored =
                objects.stream().takeWhile(each -> !each.done.isCompletedExceptionally()).toList();
        if (stored.size() == objects.size()) {
            return CompletableFuture.completedFuture(null);
        }
        if (stored.isEmpty()) {
            return objects.getFirst().done;
        }
        List<Source> sources = stored.stream().flatMap(each -> each.sources.stream()).toList();
        added.subList(sources.size(), added.size()).clear();
        addedBytes = added.stream().mapToLong(Extent::sizeBytes).sum();
        int bytes = sources.stream().mapToInt(each -> each.slice.sizeInBytes()).max().orElseThrow();
        return reserveMemory(bytes)
                .thenComposeAsync(_ -> rewind(sources, ByteBuffer.allocate(bytes)), worker)
                .whenComplete((_, _) -> tiering.uploadMemory.release(bytes));
    }

    /** Derives the state for the index again, because it must not include later batches. */
    private CompletableFuture<Void> rewind(List<Source> sources, ByteBuffer buffer) {
        batches = new UploadedBatches(startOffset, nowMs);
        if (earlier != null) {
            batches.continueFrom(earlier);
        }
        try {
            for (Source each : sources) {
                addBatches(buffer.slice(0, each.slice.sizeInBytes()), each);
            }
            return CompletableFuture.completedFuture(null);
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Fills the buffer from the source, and returns the largest timestamp. */
    private long addBatches(ByteBuffer content, Source source) throws IOException {
        if (source.file.read(content, source.slice.position()) < source.slice.sizeInBytes()) {
            throw new DamagedLogException(
                    source.file.path(),
                    source.slice.position(),
                    batches.endOffset(),
                    "the segment is truncated");
        }
        return batches.add(content.flip(), source.file.path(), source.slice.position());
    }

    /** Returns the block's entry as a function of its object's name, which is not known yet. */
    private Function<ObjectName, Extent> addBlock(ByteBuffer object, Source source)
            throws IOException {
        int position = object.position();
        int batchBytes = source.slice.sizeInBytes();
        long from = batches.endOffset();
        long maxTimestamp =
                addBatches(object.slice(position + Block.HEADER_BYTES, batchBytes), source);
        long to = batches.endOffset();
        Block.finish(
                object,
                batchBytes,
                source.aborted.stream().filter(each -> each.firstOffset() < to).toList());
        addedBytes += batchBytes;
        int length = object.position() - position;
        int crc = Extent.crcOf(object.array(), position, length);
        long newestMs = maxTimestamp < 0 ? nowMs : maxTimestamp;
        return name ->
                new Extent(
                        from, to, batchBytes, maxTimestamp, newestMs, name, position, length, crc);
    }

    private CompletableFuture<TierImage> putIndex(long producerExpirationMs) {
        long start = before.isEmpty() ? startOffset : before.startOffset();
        var extents =
                new ArrayList<>(
                        Extent.from(
                                earlier == null ? List.of() : earlier.index().extents(), start));
        var pagePuts = new ArrayList<CompletableFuture<Void>>();
        extents.addAll(added);
        int pages = (int) extents.stream().filter(Extent::isPage).count();
        for (; extents.size() - pages >= limits.pageBlocks(); pages++) {
            // A page has whole objects, so that it is not needed once they are deleted.
            int end = pages + limits.pageBlocks();
            while (end < extents.size()
                    && extents.get(end).object().equals(extents.get(end - 1).object())) {
                end++;
            }
            List<Extent> blocks = extents.subList(pages, end);
            Extent page = putPage(blocks, pagePuts);
            blocks.clear();
            extents.add(pages, page);
        }
        byte[] index =
                new TierIndex(extents, batches.epochs().startingAt(start), before.version() + 1)
                        .toBytes();
        byte[] producers = batches.producerSnapshot(producerExpirationMs);
        byte[] object =
                ByteBuffer.allocate(index.length + producers.length)
                        .put(index)
                        .put(producers)
                        .array();
        long end = batches.endOffset();
        var after =
                new TierImage(
                        before.version() + 1,
                        start,
                        end,
                        epochBefore(end, log),
                        new TierImage.Index(leaderEpoch, nonce, index.length),
                        before.sizeBytes() + addedBytes,
                        before.isEmpty() ? added.getFirst().newestMs() : before.oldestMs(),
                        Math.max(before.maxTimestamp(), largest(added, Extent::newestMs)));
        return allOf(pagePuts)
                .thenCompose(_ -> put(ObjectName.indexOf(after), object, object.length))
                .thenApply(_ -> after);
    }

    private Extent putPage(List<Extent> blocks, List<CompletableFuture<Void>> puts) {
        byte[] bytes = new TierIndex(blocks, LeaderEpochs.EMPTY, 0).toBytes();
        ObjectName name = name(ObjectName.Kind.PAGE, blocks.getLast().endOffset());
        puts.add(put(name, bytes, bytes.length));
        return new Extent(
                blocks.getFirst().startOffset(),
                name.endOffset(),
                blocks.stream().mapToLong(Extent::sizeBytes).sum(),
                largest(blocks, Extent::maxTimestamp),
                largest(blocks, Extent::newestMs),
                name,
                0,
                bytes.length,
                Extent.crcOf(bytes, 0, bytes.length));
    }

    private static long largest(List<Extent> extents, ToLongFunction<Extent> field) {
        return extents.stream().mapToLong(field).max().orElseThrow();
    }

    private ObjectName name(ObjectName.Kind kind, long end) {
        return new ObjectName(kind, end, leaderEpoch, nonce);
    }

    private CompletableFuture<Void> put(ObjectName name, byte[] bytes, int length) {
        return tiering.bucket.put(partition.folder + name, bytes, length);
    }
}

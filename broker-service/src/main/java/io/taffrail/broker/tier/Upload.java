package io.taffrail.broker.tier;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LeaderEpochs;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.segment.AbortedTransaction;
import io.taffrail.kernel.disk.AppendFile;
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
 * worker, because it reads the disk.
 */
public final class Upload {
    /** Room for the headers of blocks, and for some aborted transactions. */
    private static final int SLACK_BYTES = 4 << 10;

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
    private final UploadedBatches batches;
    private final List<Extent> added = new ArrayList<>();
    private final List<CompletableFuture<Void>> puts = new ArrayList<>();
    private final CompletableFuture<Void> read = new CompletableFuture<>();
    private TierIndex earlier = TierIndex.EMPTY;
    private long addedBytes;

    /** The batches of the next block, and the aborted transactions that may have records in it. */
    private record Source(LogSlice slice, AppendFile file, List<AbortedTransaction> aborted) {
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
                                    earlier = whole.index();
                                    batches.continueFrom(whole);
                                });
        return loaded.thenComposeAsync(
                        _ -> {
                            reserveNextObject();
                            return read;
                        },
                        worker)
                .thenCompose(_ -> allPuts())
                .thenComposeAsync(
                        _ ->
                                added.isEmpty()
                                        ? CompletableFuture.completedFuture(before)
                                        : putIndex(producerExpirationMs),
                        worker);
    }

    private CompletableFuture<Void> allPuts() {
        return CompletableFuture.allOf(puts.toArray(CompletableFuture<?>[]::new));
    }

    private void reserveNextObject() {
        try {
            boolean hasFailed = puts.stream().anyMatch(CompletableFuture::isCompletedExceptionally);
            Source first = hasFailed ? null : nextSource();
            if (first == null) {
                read.complete(null);
                return;
            }
            long leftBytes = log.bytesFrom(batches.endOffset()) + SLACK_BYTES;
            int capacity =
                    Math.toIntExact(
                            Math.max(
                                    first.sizeBytes(),
                                    Math.min(limits.objectBytes() + SLACK_BYTES, leftBytes)));
            Runnable granted = () -> worker.execute(() -> putObject(first, capacity));
            if (tiering.uploadMemory.reserve(capacity, granted)) {
                granted.run();
            }
        } catch (IOException | RuntimeException e) {
            read.completeExceptionally(e);
        }
    }

    private @Nullable Source nextSource() throws IOException {
        if (addedBytes < limits.uploadBytes()
                && log.read(batches.endOffset(), limits.blockBytes(), endOffset, true)
                        instanceof LogSlice slice
                && slice.file() instanceof AppendFile file) {
            return new Source(slice, file, log.abortedIn(slice, endOffset));
        }
        return null;
    }

    private void putObject(Source first, int capacity) {
        try {
            ByteBuffer object = ByteBuffer.allocate(capacity);
            var blocks = new ArrayList<Function<ObjectName, Extent>>();
            for (Source next = first;
                    next != null && next.sizeBytes() <= object.remaining();
                    next = object.position() < limits.objectBytes() ? nextSource() : null) {
                blocks.add(addBlock(object, next));
            }
            ObjectName name = name(ObjectName.Kind.RECORDS, batches.endOffset());
            blocks.forEach(block -> added.add(block.apply(name)));
            puts.add(
                    put(name, object.array(), object.position())
                            .whenComplete((_, _) -> tiering.uploadMemory.release(capacity)));
        } catch (IOException | RuntimeException e) {
            tiering.uploadMemory.release(capacity);
            read.completeExceptionally(e);
            return;
        }
        reserveNextObject();
    }

    /** Returns the block's entry as a function of its object's name, which is not known yet. */
    private Function<ObjectName, Extent> addBlock(ByteBuffer object, Source source)
            throws IOException {
        int position = object.position();
        int batchBytes = source.slice.sizeInBytes();
        ByteBuffer content = object.slice(position + Block.HEADER_BYTES, batchBytes);
        if (source.file.read(content, source.slice.position()) < batchBytes) {
            throw new DamagedLogException(
                    source.file.path(),
                    source.slice.position(),
                    batches.endOffset(),
                    "the segment is truncated");
        }
        long from = batches.endOffset();
        long maxTimestamp =
                batches.add(content.flip(), source.file.path(), source.slice.position());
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
        var extents = new ArrayList<>(Extent.from(earlier.extents(), start));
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
            Extent page = putPage(blocks);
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
        return allPuts()
                .thenCompose(_ -> put(ObjectName.indexOf(after), object, object.length))
                .thenApply(_ -> after);
    }

    private Extent putPage(List<Extent> blocks) {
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

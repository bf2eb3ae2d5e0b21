package io.taffrail.copy.mirror;

import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.LogRequests;
import io.taffrail.copy.kafka.LogRequests.Read;
import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.client.NodeAddress;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * One fetch from a leader of the source and one write to a leader of the target, for all the
 * partitions that they share. A partition that fails leaves the step, and the others continue.
 */
final class CopyStep {

    private static final int FETCH_BYTES = 4 << 20;

    /** A partition whose replicas are slower than this leaves the step. */
    private static final int WRITE_TIMEOUT_MS = 1_500;

    private static final long SKIPPED_OFFSETS_MAX = 50_000L * RestoredBatches.GAP_OFFSETS_MAX;

    private final Clusters clusters;
    private final LogRequests target;
    private final List<Item> items;
    private final NodeAddress sourceLeader;
    private final NodeAddress targetLeader;
    private final int fetchBytes;
    private long copiedBytes;

    /** One partition during one step. */
    static final class Item {
        final PartitionRef target;
        final PartitionCopy.Route route;
        final CopyPosition position;
        final Moment began;

        @Nullable String failure;

        /** Whether the source may have removed a tombstone that the target lacks. */
        boolean hasSeenCompaction;

        /** Whether the fetch had room for it. */
        boolean isServed;

        /** Whether another step at once would not just repeat this one. */
        boolean mayContinue;

        private final boolean isCompacted;
        private final boolean needsAllRecords;
        private boolean isLocated;
        private long fetchOffset;
        private long highWatermark = CopyPosition.UNKNOWN;
        private @Nullable Chunk chunk;

        /**
         * @param needsAllRecords see {@link CopyPosition#isGap}
         */
        Item(
                PartitionRef target,
                PartitionCopy.Route route,
                boolean isCompacted,
                boolean needsAllRecords,
                CopyPosition position,
                Moment began) {
            this.target = target;
            this.route = route;
            this.isCompacted = isCompacted;
            this.needsAllRecords = needsAllRecords;
            this.position = position;
            this.began = began;
        }

        private boolean isActive() {
            return failure == null && !position.hasDiverged();
        }
    }

    /** A request for some of the items. */
    @FunctionalInterface
    private interface Request {
        void send(List<Item> some) throws IOException;
    }

    CopyStep(Clusters clusters, List<Item> items) {
        this.clusters = clusters;
        this.target = clusters.router().requests();
        this.items = items;
        this.sourceLeader = items.getFirst().route.from().address();
        this.targetLeader = items.getFirst().route.to().address();
        Limits limits = clusters.run().limits();
        long pacedBytes =
                limits.bytesPerSecond() == 0
                        ? FETCH_BYTES
                        : 2 + limits.bytesPerSecond() / limits.workers();
        this.fetchBytes = (int) Math.min(Math.min(FETCH_BYTES, limits.objectBytes()), pacedBytes);
    }

    /**
     * @param release takes each item once, as early as possible
     * @return the bytes that were copied or compared
     */
    long run(Consumer<List<Item>> release) {
        attempt("target", items, item -> item.position.targetEnd < 0, this::locate);
        List<Item> skipping =
                items.stream()
                        .filter(item -> item.isActive() && item.position.isSkipping())
                        .toList();
        attempt("source", items, item -> !item.position.isSkipping(), this::fetch);
        Map<Boolean, List<Item>> byWork =
                items.stream()
                        .collect(
                                Collectors.partitioningBy(
                                        item -> item.chunk != null || skipping.contains(item)));
        List<Item> busy = Objects.requireNonNull(byWork.get(true));
        // Another worker can fetch for these during the write.
        release.accept(finished(Objects.requireNonNull(byWork.get(false))));
        attempt(
                "target",
                busy,
                item -> item.chunk != null && item.fetchOffset < item.position.targetEnd,
                this::compare);
        attempt("target", busy, CopyStep::hasUnwritten, this::write);
        release.accept(finished(busy));
        return copiedBytes;
    }

    private static boolean hasUnwritten(Item item) {
        CopyPosition position = item.position;
        return item.chunk == null
                || (position.isConfirmed
                        && position.offset >= position.targetEnd
                        && item.chunk.endOffset() > position.offset);
    }

    private static void attempt(
            String side, List<Item> all, Predicate<Item> isWanted, Request request) {
        List<Item> some =
                all.stream().filter(item -> item.isActive() && isWanted.test(item)).toList();
        try {
            if (!some.isEmpty()) {
                request.send(some);
            }
        } catch (IOException | CopyException e) {
            some.forEach(item -> fail(item, side, String.valueOf(e.getMessage())));
        }
    }

    private static void fail(Item item, String side, String why) {
        item.failure = "A request to the %s has failed: %s".formatted(side, why);
    }

    private static List<Item> finished(List<Item> some) {
        some.stream()
                .filter(item -> item.isActive() && item.highWatermark >= 0)
                .forEach(item -> item.position.onHighWatermark(item.highWatermark, item.began));
        return some;
    }

    /** An empty write returns the end of the log once all of it is replicated. */
    private void locate(List<Item> some) throws IOException {
        Map<PartitionRef, ByteBuffer> empty = new LinkedHashMap<>();
        some.forEach(item -> empty.put(item.target, ByteBuffer.allocate(0)));
        var outcomes = target.restore(targetLeader, empty, WRITE_TIMEOUT_MS);
        for (Item item : some) {
            Outcome<Written> outcome = Objects.requireNonNull(outcomes.get(item.target));
            if (outcome.hasFailed()) {
                fail(item, "target", outcome.reason());
            } else {
                item.position.onLocated(outcome.value());
                item.isLocated = true;
            }
        }
    }

    private void fetch(List<Item> some) throws IOException {
        List<Read> reads = new ArrayList<>();
        for (Item item : some) {
            item.fetchOffset = item.position.fetchOffset();
            reads.add(
                    new Read(
                            item.route.source(),
                            item.route.from().epoch(),
                            item.fetchOffset,
                            item.position.fetchEpoch(),
                            item.position.isProbing ? 0 : fetchBytes / Math.min(2, some.size())));
        }
        var outcomes = clusters.source().fetch(sourceLeader, reads, fetchBytes);
        List<Item> outside = new ArrayList<>();
        boolean hasRoom = true;
        for (Item item : some) {
            Outcome<Fetched> outcome = Objects.requireNonNull(outcomes.get(item.route.source()));
            Fetched fetched = outcome.value();
            item.isServed = hasRoom;
            item.mayContinue = !hasRoom;
            if (outcome.isOutOfRange()
                    || (!outcome.hasFailed()
                            && fetched.isMismatched()
                            && item.fetchOffset < fetched.startOffset())) {
                outside.add(item);
            } else if (outcome.hasFailed()) {
                fail(item, "source", outcome.reason());
            } else if (fetched.isMismatched()) {
                onMismatched(item, fetched);
            } else if (fetched.highWatermark() >= 0) {
                take(item, fetched);
            }
            hasRoom &= item.isServed && !fetched.batches().hasRemaining();
        }
        attempt("source", outside, _ -> true, this::findRange);
    }

    /** A replica that was copied from a compacted log lacks the epochs that had no records left. */
    private static void onMismatched(Item item, Fetched fetched) {
        if (item.isCompacted && fetched.epochEndOffset() >= item.position.offset) {
            onEpochUnknown(item);
        } else {
            onTruncated(item);
        }
    }

    /** Only the records can be compared. */
    private static void onEpochUnknown(Item item) {
        item.position.jumpTo(item.position.offset);
        item.position.doubt();
        item.hasSeenCompaction = item.isCompacted;
    }

    private void take(Item item, Fetched fetched) throws IOException {
        CopyPosition position = item.position;
        position.sourceStart = Math.max(position.sourceStart, fetched.startOffset());
        position.sourceEnd = fetched.stableOffset();
        if (position.isProbing) {
            position.isProbing = false;
            item.mayContinue = false;
            return;
        }
        Chunk chunk;
        try {
            chunk = chunkOf(item, fetched);
        } catch (CopyException e) {
            item.failure = String.valueOf(e.getMessage());
            return;
        }
        item.highWatermark = fetched.highWatermark();
        position.isConfirmed |= item.fetchOffset == position.offset;
        if (chunk.endOffset() > item.fetchOffset) {
            item.chunk = chunk;
            item.isServed = true;
            item.mayContinue = true;
            // In Taffrail, empty batches can also be the transaction markers of a former standby.
            item.hasSeenCompaction =
                    chunk.isCompacted()
                            && chunk.endOffset() > position.offset
                            && (item.isCompacted || clusters.source().hasHoles(sourceLeader));
        } else {
            // A new leader can report lower offsets for a moment, but rejects only those it lacks.
            position.isProbing = fetched.highWatermark() < position.targetEnd;
        }
    }

    private Chunk chunkOf(Item item, Fetched fetched) throws IOException {
        PartitionRef partition = item.route.source();
        if (item.isServed && item.isCompacted && fetched.isEmptyBeforeEnd(item.fetchOffset)) {
            if (clusters.source()
                    .isHole(
                            item.route.from(),
                            partition,
                            item.fetchOffset,
                            fetched.stableOffset())) {
                return Chunk.emptyUpTo(fetched.stableOffset());
            }
            // A remote read uses up the room of a fetch, even if it returns nothing.
            item.isServed = false;
        }
        return Chunk.of(partition, fetched, item.fetchOffset);
    }

    /** Kafka does not say at which end an offset is out of range. */
    private void findRange(List<Item> some) throws IOException {
        Map<PartitionRef, Integer> epochs = new LinkedHashMap<>();
        some.forEach(item -> epochs.put(item.route.source(), item.route.from().epoch()));
        var starts = clusters.source().offsets(sourceLeader, epochs, Logs.EARLIEST);
        var ends = clusters.source().offsets(sourceLeader, epochs, Logs.LATEST);
        // These requests name the topic, so a fetch must show that it is still the same one.
        List<Read> checks =
                some.stream()
                        .map(item ->
                                new Read(
                                        item.route.source(),
                                        item.route.from().epoch(),
                                        Long.MAX_VALUE,
                                        CopyPosition.UNKNOWN,
                                        0))
                        .toList();
        var checked = clusters.source().fetch(sourceLeader, checks, 0);
        for (Item item : some) {
            Outcome<Long> start = Objects.requireNonNull(starts.get(item.route.source()));
            Outcome<Long> end = Objects.requireNonNull(ends.get(item.route.source()));
            Outcome<Fetched> check = Objects.requireNonNull(checked.get(item.route.source()));
            if (start.hasFailed()
                    || end.hasFailed()
                    || (check.hasFailed() && !check.isOutOfRange())) {
                fail(
                        item,
                        "source",
                        (start.hasFailed() ? start : end.hasFailed() ? end : check).reason());
            } else if (start.value() > item.fetchOffset) {
                item.position.sourceEnd = Math.max(item.position.sourceEnd, start.value());
                onDeleted(item, start.value());
            } else if (end.value() < item.fetchOffset) {
                onTruncated(item);
            } else {
                onEpochUnknown(item);
            }
        }
    }

    private static void onTruncated(Item item) {
        item.position.diverge(
                "The source has lost records before offset %d, which the target has."
                        .formatted(item.position.targetEnd));
    }

    private void onDeleted(Item item, long startOffset) {
        CopyPosition position = item.position;
        item.mayContinue = true;
        position.isProbing = false;
        if (startOffset > position.targetEnd && !item.isLocated) {
            // Another mirror may have copied the records.
            position.doubt();
            return;
        }
        if (CopyPosition.isGap(
                item.target.topic(), position.targetEnd, startOffset, item.needsAllRecords)) {
            reportGap(position, startOffset);
        }
        position.sourceStart = startOffset;
        if (startOffset > position.offset) {
            position.jumpTo(Math.min(startOffset, position.targetEnd));
        }
        position.isConfirmed = false;
    }

    private void reportGap(CopyPosition position, long startOffset) {
        position.onGap(position.targetEnd, startOffset, clusters.run().nowMs());
    }

    /** Compares the fetched records with those that the target already has. */
    private void compare(List<Item> some) throws IOException {
        List<Read> reads = new ArrayList<>();
        for (Item item : some) {
            int bytesMax =
                    Objects.requireNonNull(item.chunk).sizeBytes() + fetchBytes / some.size();
            reads.add(
                    new Read(
                            item.target,
                            item.route.to().epoch(),
                            item.fetchOffset,
                            CopyPosition.UNKNOWN,
                            bytesMax));
        }
        var outcomes = target.fetch(targetLeader, reads, 2 * fetchBytes);
        boolean hasRoom = true;
        for (Item item : some) {
            Outcome<Fetched> outcome = Objects.requireNonNull(outcomes.get(item.target));
            if (outcome.hasFailed()) {
                fail(item, "target", outcome.reason());
                continue;
            }
            try {
                Chunk copy = Chunk.of(item.target, outcome.value(), item.fetchOffset);
                if (copy.endOffset() > item.fetchOffset) {
                    compare(item, Objects.requireNonNull(item.chunk), copy);
                } else {
                    item.isServed = hasRoom;
                    item.mayContinue = !hasRoom;
                }
            } catch (CopyException e) {
                item.failure = String.valueOf(e.getMessage());
            }
            hasRoom &= !outcome.value().batches().hasRemaining();
        }
    }

    private void compare(Item item, Chunk original, Chunk copy) {
        CopyPosition position = item.position;
        long to = Math.min(position.targetEnd, Math.min(original.endOffset(), copy.endOffset()));
        if (differs(item, original, copy, to)) {
            position.diverge(
                    "The source has lost records before offset %d, and has others in their place."
                            .formatted(to));
        } else {
            position.advance(original, to);
            copiedBytes += copy.sizeBytes();
        }
    }

    private static boolean differs(Item item, Chunk original, Chunk copy, long endOffset) {
        return item.position.contradicts(original, item.isCompacted)
                || RecordCursor.compare(
                                original,
                                copy,
                                item.fetchOffset,
                                endOffset,
                                _ -> {},
                                (_, isInSource) ->
                                        item.isCompacted && (isInSource || original.isCompacted()))
                        >= 0;
    }

    private void write(List<Item> some) throws IOException {
        Map<PartitionRef, ByteBuffer> batches = new LinkedHashMap<>();
        Map<PartitionRef, RestoredBatches> logs = new HashMap<>();
        for (Item item : some) {
            CopyPosition position = item.position;
            List<ByteBuffer> pieces = new ArrayList<>();
            var log = new RestoredBatches(position.offset, position.newestMs, pieces::add);
            if (item.chunk == null) {
                log.fillTo(
                        Math.min(
                                position.sourceStart,
                                position.offset + SKIPPED_OFFSETS_MAX / some.size()));
            } else {
                item.chunk.addTo(log);
            }
            logs.put(item.target, log);
            batches.put(item.target, Rebatching.joined(pieces));
        }
        var outcomes = target.restore(targetLeader, batches, WRITE_TIMEOUT_MS);
        for (Item item : some) {
            Outcome<Written> outcome = Objects.requireNonNull(outcomes.get(item.target));
            if (outcome.hasFailed()) {
                fail(item, "target", outcome.reason());
            } else {
                onWritten(item, Objects.requireNonNull(logs.get(item.target)), outcome.value());
                copiedBytes += Objects.requireNonNull(batches.get(item.target)).limit();
            }
        }
    }

    private static void onWritten(Item item, RestoredBatches log, Written written) {
        CopyPosition position = item.position;
        if (item.chunk == null) {
            position.jumpTo(log.nextOffset());
            item.mayContinue = true;
        } else {
            position.advance(item.chunk, log.nextOffset());
        }
        position.newestMs = log.newestMs();
        position.targetStart = written.startOffset();
        position.targetEnd = written.endOffset();
    }
}

package io.taffrail.copy.mirror;

import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.kafka.LogRequests;
import io.taffrail.copy.kafka.LogRequests.Read;
import io.taffrail.copy.kafka.LogRequests.Written;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.Logs.Fetched;
import io.taffrail.copy.kafka.Outcome;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.mirror.CopyPosition.Phase;
import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Limits;
import io.taffrail.kernel.metadata.StateTopics;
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

    /**
     * A partition that is lent to one step.
     *
     * @param turn distinguishes it from every other claim
     * @param needsAllRecords false if an empty target may still begin at the source's start
     * @param limitOffset no batch is copied that starts at or after it
     */
    record Claim(
            long turn,
            PartitionRef target,
            PartitionCopy.Route route,
            boolean isCompacted,
            boolean needsAllRecords,
            CopyPosition position,
            Moment began,
            long limitOffset) {}

    /**
     * What a step has done with one partition.
     *
     * @param hasSeenCompaction whether the source may have removed a tombstone that the target
     *     lacks
     * @param isServed whether the fetch had room for it
     * @param mayContinue whether another step at once would not just repeat this one
     */
    record Result(
            Claim claim,
            CopyPosition position,
            @Nullable String failure,
            boolean hasSeenCompaction,
            boolean isServed,
            boolean mayContinue) {}

    /** One partition while the step builds its result. */
    private static final class Item {
        final Claim claim;
        final PartitionRef target;
        final PartitionCopy.Route route;
        final boolean isCompacted;
        CopyPosition position;
        @Nullable String failure;
        boolean hasSeenCompaction;
        boolean isServed;
        boolean mayContinue;
        long fetchOffset;
        long highWatermark = CopyPosition.UNKNOWN;
        @Nullable Chunk chunk;

        Item(Claim claim) {
            this.claim = claim;
            this.target = claim.target();
            this.route = claim.route();
            this.isCompacted = claim.isCompacted();
            this.position = claim.position();
        }

        boolean isActive() {
            return failure == null && !position.hasDiverged();
        }

        boolean isIn(Phase phase) {
            return position.phase() == phase;
        }

        Result result() {
            CopyPosition next = failure == null ? position : position.doubted();
            if (isActive() && highWatermark >= 0) {
                next = next.withHighWatermark(highWatermark, claim.began());
            }
            return new Result(claim, next, failure, hasSeenCompaction, isServed, mayContinue);
        }
    }

    /** A request for some of the items. */
    @FunctionalInterface
    private interface Request {
        void send(List<Item> some) throws IOException;
    }

    CopyStep(Clusters clusters, List<Claim> claims) {
        this.clusters = clusters;
        this.target = clusters.router().requests();
        this.items = claims.stream().map(Item::new).toList();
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
     * @param release takes the result for each partition once, as early as possible
     * @return the bytes that were copied or compared
     */
    long run(Consumer<List<Result>> release) {
        attempt("target", items, item -> item.isIn(Phase.LOCATING), this::locate);
        List<Item> skipping =
                items.stream()
                        .filter(item -> item.isActive() && item.isIn(Phase.SKIPPING))
                        .toList();
        attempt("source", items, item -> !item.isIn(Phase.SKIPPING), this::fetch);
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
                item -> item.chunk != null && item.fetchOffset < item.position.target().end(),
                this::compare);
        attempt("target", busy, CopyStep::hasUnwritten, this::write);
        release.accept(finished(busy));
        return copiedBytes;
    }

    private static boolean hasUnwritten(Item item) {
        return item.chunk == null
                || (item.isIn(Phase.COPYING) && item.chunk.endOffset() > item.position.offset());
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

    private static List<Result> finished(List<Item> some) {
        return some.stream().map(Item::result).toList();
    }

    /** A batch that cannot be read stops only its own partition. */
    private static void convert(Item item, Runnable conversion) {
        try {
            conversion.run();
        } catch (CopyException e) {
            item.failure = String.valueOf(e.getMessage());
        }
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
                item.position = item.position.located(outcome.value());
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
                            item.isIn(Phase.PROBING) ? 0 : fetchBytes / Math.min(2, some.size())));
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
        if (item.isCompacted && fetched.epochEndOffset() >= item.position.offset()) {
            onEpochUnknown(item);
        } else {
            onTruncated(item);
        }
    }

    /** Only the records can be compared. */
    private static void onEpochUnknown(Item item) {
        item.position = item.position.withoutEpoch();
        item.hasSeenCompaction = item.isCompacted;
    }

    private void take(Item item, Fetched fetched) throws IOException {
        CopyPosition position = item.position;
        if (item.isIn(Phase.PROBING)) {
            item.position = position.fetched(fetched.startOffset(), fetched.stableOffset());
            item.mayContinue = false;
            return;
        }
        Chunk chunk;
        try {
            chunk =
                    chunkOf(item, fetched)
                            .before(
                                    item.fetchOffset,
                                    Math.max(item.claim.limitOffset(), position.target().end()));
        } catch (CopyException e) {
            item.failure = String.valueOf(e.getMessage());
            return;
        }
        item.highWatermark = fetched.highWatermark();
        item.position = position.fetched(fetched.startOffset(), fetched.stableOffset());
        if (chunk.endOffset() > item.fetchOffset) {
            item.chunk = chunk;
            item.isServed = true;
            item.mayContinue = true;
            // In Taffrail, empty batches can also be the transaction markers of a former standby.
            item.hasSeenCompaction =
                    chunk.isCompacted()
                            && chunk.endOffset() > position.offset()
                            && (item.isCompacted || clusters.source().hasHoles(sourceLeader));
        } else if (fetched.highWatermark() < position.target().end()) {
            // A new leader can report lower offsets for a moment, but rejects only those it lacks.
            item.position = item.position.probing();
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

                onDeleted(item, start.value());
            } else if (end.value() < item.fetchOffset) {
                onTruncated(item);
            } else {
                onEpochUnknown(item);
            }
        }
    }

    private static void onTruncated(Item item) {
        item.position =
                item.position.diverged(
                        item.target.topic(),
                        "The source has lost records before offset %d, which the target has."
                                .formatted(item.position.target().end()));
    }

    private void onDeleted(Item item, long startOffset) {
        CopyPosition position = item.position;
        item.mayContinue = true;
        long targetEnd = position.target().end();
        if (startOffset > targetEnd && item.claim.position().phase() != Phase.LOCATING) {
            // Another mirror may have copied the records.
            item.position = position.doubted();
            return;
        }
        if (CopyPosition.isGap(item.target.topic(), targetEnd, startOffset)
                && (targetEnd > 0 || item.claim.needsAllRecords())) {
            reportGap(item, startOffset);
        }
        item.position = item.position.overtaken(startOffset);
    }

    private void reportGap(Item item, long startOffset) {
        item.position = item.position.withGap(startOffset, clusters.run().nowMs());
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
        long to =
                Math.min(position.target().end(), Math.min(original.endOffset(), copy.endOffset()));
        if (differs(item, original, copy, to)) {
            item.position =
                    position.diverged(
                            item.target.topic(),
                            "The source has lost records before offset %d, and has others in their place."
                                    .formatted(to));
        } else {
            item.position = position.advanced(original, to);
            copiedBytes += copy.sizeBytes();
        }
    }

    private boolean differs(Item item, Chunk original, Chunk copy, long endOffset) {
        var erased = new ErasedRecords(clusters, item.route.source(), item.target);
        return item.position.contradicts(original, item.isCompacted)
                || RecordCursor.compare(
                                original,
                                copy,
                                item.fetchOffset,
                                endOffset,
                                _ -> {},
                                (record, isInSource) ->
                                        (item.isCompacted && (isInSource || original.isCompacted()))
                                                || erased.explains(
                                                        record,
                                                        isInSource,
                                                        isInSource ? copy : original)
                                                || (!isInSource
                                                        && erased.mayBeErasedInSource(
                                                                record.offset(), original)))
                        >= 0;
    }

    private void write(List<Item> some) throws IOException {
        Map<PartitionRef, ByteBuffer> batches = new LinkedHashMap<>();
        Map<PartitionRef, RestoredBatches> logs = new HashMap<>();
        for (Item item : some) {
            CopyPosition position = item.position;
            List<ByteBuffer> pieces = new ArrayList<>();
            var log =
                    new RestoredBatches(
                            position.offset(), position.copied().newestMs(), pieces::add);
            if (item.chunk == null) {
                log.fillTo(
                        Math.min(
                                position.source().start(),
                                position.offset() + SKIPPED_OFFSETS_MAX / some.size()));
            } else {
                Chunk chunk = item.chunk;
                convert(item, () -> chunk.addTo(log));
            }
            if (item.isActive()) {
                logs.put(item.target, log);
                batches.put(item.target, Rebatching.joined(pieces));
            }
        }
        var outcomes = target.restore(targetLeader, batches, WRITE_TIMEOUT_MS);
        for (Item item : some.stream().filter(Item::isActive).toList()) {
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
        item.mayContinue |= item.chunk == null;
        // The target keeps the batches that it has. A forced promotion also writes
        // its own to the schemas.
        boolean mayBeForeign =
                written.hasSkipped() || item.target.topic().equals(StateTopics.SCHEMAS);
        item.position =
                item.chunk != null && mayBeForeign
                        ? item.position.toCompare(written)
                        : item.position.written(
                                item.chunk, log.nextOffset(), log.newestMs(), written);
    }
}

package io.taffrail.simulation.backup;

import io.taffrail.copy.backup.Manifest;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.simulation.cluster.Violation;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** What the clients of the original cluster have written, and which of it a backup must have. */
public final class Ledger {

    /** The time of something that has not happened. */
    static final long NEVER = Long.MAX_VALUE;

    private final Map<Integer, Write> writes = new LinkedHashMap<>();
    private final List<Position> positions = new ArrayList<>();
    private final List<KeyErasure> erasures = new ArrayList<>();

    /** One record, which is sent once. A header has its number. */
    static final class Write {
        final int number;
        final PartitionRef partition;
        final String key;
        final boolean isTombstone;

        /** If it is a position: the records that a restored source would not write again. */
        final List<Write> covered = new ArrayList<>();

        private long offset = -1;
        private long acknowledgedNs = NEVER;
        private boolean mayBeCommitted;

        private Write(int number, PartitionRef partition, String key, boolean isTombstone) {
            this.number = number;
            this.partition = partition;
            this.key = key;
            this.isTombstone = isTombstone;
        }

        long offset() {
            return offset;
        }

        void onAppended(long at) {
            offset = at;
        }

        void onCommitting() {
            mayBeCommitted = true;
        }

        void onAcknowledged(long nowNs) {
            acknowledgedNs = nowNs;
        }

        @Override
        public String toString() {
            return "record %d (%s%s) at %s offset %d"
                    .formatted(number, key, isTombstone ? " deleted" : "", partition, offset);
        }
    }

    /** An offset that only moves forward. */
    enum Mark {
        LOG_START,
        GROUP,
        QUEUE
    }

    private record Position(Mark mark, PartitionRef partition, long offset, long acknowledgedNs) {}

    /**
     * A restored partition.
     *
     * @param records the number of each record, by offset
     */
    record Restored(SortedMap<Long, Integer> records, long endOffset, Map<Mark, Long> marks) {}

    /**
     * @param startOffsets the log start offsets in the original cluster when the backup ended
     */
    record Point(Manifest manifest, long beganNs, Map<PartitionRef, Long> startOffsets) {}

    Write begin(PartitionRef partition, String key, boolean isTombstone) {
        var write = new Write(writes.size(), partition, key, isTombstone);
        writes.put(write.number, write);
        return write;
    }

    /**
     * @param acknowledgedNs {@link #NEVER} if the outcome is unknown
     */
    void onMoved(Mark mark, PartitionRef partition, long offset, long acknowledgedNs) {
        positions.add(new Position(mark, partition, offset, acknowledgedNs));
    }

    /** Call it before the request is sent. */
    void onErasing(KeyErasure erasure) {
        erasures.add(erasure);
    }

    private boolean mayBeErased(Write write) {
        return erasures.stream()
                .anyMatch(each -> each.covers(write.partition, write.key, write.offset));
    }

    /** Checks an object of a backup that began with that metadata. */
    void checkErased(MetadataImage before, PartitionRef partition, String object, byte[] batches) {
        for (var record : MemoryRecords.readableRecords(ByteBuffer.wrap(batches)).records()) {
            String key = StandardCharsets.UTF_8.decode(record.key()).toString();
            if (erasures.stream()
                    .anyMatch(each ->
                            each.covers(partition, key, record.offset())
                                    && each.isHidden(before))) {
                throw new Violation(
                        "a later backup has the erased offset %d in %s", record.offset(), object);
            }
        }
    }

    /** The partition to which the record with that number was sent. */
    public PartitionRef partitionOf(int number) {
        return Objects.requireNonNull(writes.get(number)).partition;
    }

    public List<Long> acknowledgedOffsets(PartitionRef partition) {
        return writes.values().stream()
                .filter(each -> each.partition.equals(partition) && each.acknowledgedNs != NEVER)
                .map(Write::offset)
                .toList();
    }

    void check(Point point, PartitionRef partition, boolean isCompacted, Restored restored) {
        restored.records()
                .forEach((offset, number) -> {
                    Write write = Objects.requireNonNull(writes.get(number));
                    if (!write.partition.equals(partition)
                            || !write.mayBeCommitted
                            || (write.offset >= 0 && write.offset != offset)) {
                        throw new Violation(
                                "%s offset %d has the aborted or misplaced %s",
                                partition, offset, write);
                    }
                });
        long keptFrom = point.startOffsets().getOrDefault(partition, Long.MAX_VALUE);
        List<Write> due =
                writes.values().stream()
                        .filter(each ->
                                each.partition.equals(partition)
                                        && each.acknowledgedNs < point.beganNs()
                                        && each.offset >= keptFrom
                                        && !mayBeErased(each))
                        .toList();
        for (Write write : due) {
            if (isCompacted) {
                checkKey(point, write, restored);
            } else if (!Objects.equals(restored.records().get(write.offset), write.number)) {
                throw new Violation("backup %s lacks %s", point.manifest().id(), write);
            }
        }
        for (Mark mark : Mark.values()) {
            checkMark(point, partition, mark, restored);
        }
    }

    /** The key has that state or a later one. */
    private void checkKey(Point point, Write due, Restored restored) {
        long latest =
                restored.records().entrySet().stream()
                        .filter(each ->
                                Objects.requireNonNull(writes.get(each.getValue()))
                                        .key
                                        .equals(due.key))
                        .mapToLong(Map.Entry::getKey)
                        .max()
                        .orElse(-1);
        boolean mayBeDeleted =
                writes.values().stream()
                        .anyMatch(each ->
                                each.partition.equals(due.partition)
                                        && each.key.equals(due.key)
                                        && each.isTombstone
                                        && each.mayBeCommitted
                                        && (each.offset < 0 || each.offset >= due.offset));

        if (latest < due.offset && !(mayBeDeleted && latest < 0)) {
            throw new Violation(
                    "backup %s has offset %d as the latest for %s",
                    point.manifest().id(), latest, due);
        }
    }

    private void checkMark(Point point, PartitionRef partition, Mark mark, Restored restored) {
        List<Position> moves =
                positions.stream()
                        .filter(each -> each.mark == mark && each.partition.equals(partition))
                        .toList();
        long offset = restored.marks().getOrDefault(mark, -1L);
        // A request that timed out can arrive after a later one.
        long due =
                Math.min(
                        moves.stream()
                                .filter(each -> each.acknowledgedNs < point.beganNs())
                                .mapToLong(Position::offset)
                                .max()
                                .orElse(-1),
                        moves.stream()
                                .filter(each ->
                                        each.acknowledgedNs == NEVER && mark != Mark.LOG_START)
                                .mapToLong(Position::offset)
                                .min()
                                .orElse(NEVER));
        long furthest =
                moves.stream()
                        .mapToLong(Position::offset)
                        .filter(each -> each <= offset)
                        .max()
                        .orElse(0);
        boolean skipsRecords =
                mark != Mark.LOG_START
                        && furthest < offset
                        && !restored.records().subMap(furthest, offset).isEmpty();
        if (offset < due || offset > restored.endOffset() || skipsRecords) {
            throw new Violation(
                    "backup %s has %s %d in %s, which ends at %d; %d was acknowledged",
                    point.manifest().id(), mark, offset, partition, restored.endOffset(), due);
        }
    }

    /** Returns how many records the restored positions cover. */
    int checkSources(Point point, Map<PartitionRef, Restored> all) {

        List<Write> covered =
                all.values().stream()
                        .flatMap(restored -> restored.records().values().stream())
                        .flatMap(number ->
                                Objects.requireNonNull(writes.get(number)).covered.stream())
                        .toList();
        for (Write write : covered) {
            Restored restored = all.get(write.partition);
            if (restored != null && write.offset >= restored.endOffset()) {
                throw new Violation(
                        "backup %s has a position after %s, which it lacks",
                        point.manifest().id(), write);
            }
            if (restored != null
                    && write.partition.topic().equals(Clients.TABLE)
                    && !mayBeErased(write)) {
                checkKey(point, write, restored);
            }
        }
        return covered.size();
    }

    /** The application purges only what it has committed, so its backlog must be restored. */
    void checkBacklog(Point point, PartitionRef partition, Restored restored) {
        long committed = restored.marks().getOrDefault(Mark.GROUP, 0L);
        long start = restored.marks().getOrDefault(Mark.LOG_START, 0L);
        // A commit that timed out can arrive after a later one.
        if (committed < start
                && !positions.contains(new Position(Mark.GROUP, partition, committed, NEVER))) {
            throw new Violation(
                    "backup %s has the group at %d, but %s starts at %d",
                    point.manifest().id(), committed, partition, start);
        }
    }

    /** Positions are older than the records, so none is beyond the end. */
    static void checkOffsets(Point point, long sourceEndOffset, PartitionRef partition) {
        for (Manifest.GroupOffset committed : point.manifest().offsets()) {
            if (committed.topicId().equals(partition.topicId())
                    && committed.partition() == partition.number()
                    && committed.offset() > sourceEndOffset) {
                throw new Violation(
                        "the group's offset %d is beyond the end %d of %s",
                        committed.offset(), sourceEndOffset, partition);
            }
        }
    }
}

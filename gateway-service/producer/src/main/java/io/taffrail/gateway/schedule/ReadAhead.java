package io.taffrail.gateway.schedule;

import io.taffrail.kernel.runtime.Moment;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.records.ScheduledRecord;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the records that will soon be due from the batches that were read for others. Otherwise, a
 * large batch with scattered times is read once for each of them. All schedules share it.
 */
final class ReadAhead {

    private static final long BYTES_MAX = 4 << 20;
    private static final int RECORD_BYTES_MAX = 64 << 10;
    private static final int OVERHEAD_BYTES = 300;
    private static final long AHEAD_MS = 20_000;

    /** A read also shows that compaction has not removed the record, so it must be recent. */
    private static final long KEPT_MS = 30_000;

    private final TreeMap<Place, Kept> kept =
            new TreeMap<>(
                    Comparator.comparingLong(Place::dueMs)
                            .thenComparingLong(Place::offset)
                            .thenComparing(Place::schedule));
    private long bytes;

    private record Place(long dueMs, long offset, UUID schedule) {}

    private record Kept(EntryReader.Sized record, long readMs) {}

    /** For one read, which begins at that time. */
    EntryReader.Cache of(UUID schedule, Moment now) {
        return new EntryReader.Cache() {
            @Override
            public EntryReader.@Nullable Sized take(Entry entry) {
                Kept found = remove(new Place(entry.dueMs(), entry.offset(), schedule));
                return found != null
                                && found.record.loaded().entry().equals(entry)
                                && now.stopwatchMs() - found.readMs < KEPT_MS
                        ? found.record
                        : null;
            }

            @Override
            public void offer(BatchReader record) throws CorruptBatchException {
                long dueMs =
                        record.hasKey() && record.valueLength() >= 0
                                ? ScheduledRecord.dueMs(record)
                                : ScheduledRecord.NO_TIME;
                if (dueMs > now.wallMs()
                        && dueMs <= now.wallMs() + AHEAD_MS
                        && record.length() <= RECORD_BYTES_MAX) {
                    keep(new Place(dueMs, record.offset(), schedule), record, now.stopwatchMs());
                }
            }
        };
    }

    private void keep(Place place, BatchReader record, long readMs) throws CorruptBatchException {
        if (kept.containsKey(place)
                || (bytes >= BYTES_MAX && place.dueMs >= kept.lastKey().dueMs)) {
            return;
        }
        while (bytes >= BYTES_MAX) {
            remove(kept.lastKey());
        }
        var read =
                EntryReader.Sized.of(
                        new Entry(
                                Entry.State.WAITING, place.dueMs, place.offset, KeyHash.of(record)),
                        record);
        kept.put(place, new Kept(read, readMs));
        bytes += read.bytes() + OVERHEAD_BYTES;
    }

    private @Nullable Kept remove(Place place) {
        Kept removed = kept.remove(place);
        bytes -= removed == null ? 0 : removed.record.bytes() + OVERHEAD_BYTES;
        return removed;
    }

    /** Drops the records that were replaced or cancelled, and so were never taken. */
    void expire(long stopwatchMs) {
        kept.entrySet().stream()
                .filter(each -> stopwatchMs - each.getValue().readMs >= KEPT_MS)
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
    }
}

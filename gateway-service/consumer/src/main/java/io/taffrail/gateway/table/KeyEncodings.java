package io.taffrail.gateway.table;

import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.table.LatestRecords.Entry;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.records.LastHeader;
import io.taffrail.schema.SchemaHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * For each row of a partition, the encodings of its key that have no tombstone. Compaction retains
 * a record for each of them. Not thread-safe.
 */
final class KeyEncodings {

    /** Limits the scan per record. A row that reaches it is no longer tracked, and stays full. */
    static final int PER_ROW_MAX = 100;

    /** The encodings of a row have consecutive slots, with the fingerprint as their timestamp. */
    private final LatestRecords slots;

    /**
     * @param fingerprint the upper half of the key's hash, without the lowest bit, which is set if
     *     the schema id is in a header
     */
    record Encoding(long offset, long fingerprint) {

        /** Whether these are the bytes of the key, and it needs no header. */
        boolean isOf(KeyHash stored) {
            return fingerprint == (stored.high() & ~1L);
        }
    }

    KeyEncodings(LongPredicate hasRoom, IndexSpace space) {
        this.slots = new LatestRecords(hasRoom, space);
    }

    /** Returns false when there is no memory for it. */
    boolean take(KeyHash row, BatchReader record) {
        List<Encoding> known = of(row);
        if (known.size() == PER_ROW_MAX) {
            return true;
        }
        long bytes = KeyHash.of(record).high() & ~1L;
        int at = 0;
        while (at < known.size() && (known.get(at).fingerprint() & ~1L) != bytes) {
            at++;
        }
        if (record.valueLength() >= 0) {
            boolean hasHeader = LastHeader.of(record, SchemaHeader.nameBytes(true)) != null;
            return put(row, at, new Encoding(record.offset(), hasHeader ? bytes | 1 : bytes));
        }
        if (at == known.size()) {
            return true;
        }
        slots.removeRecord(slot(row, known.size() - 1));
        return at == known.size() - 1 || put(row, at, known.getLast());
    }

    private boolean put(KeyHash row, int at, Encoding encoding) {
        return slots.put(
                slot(row, at), new Entry(encoding.offset(), encoding.fingerprint(), false));
    }

    List<Encoding> of(KeyHash row) {
        List<Encoding> all = new ArrayList<>();
        for (Entry entry; (entry = slots.get(slot(row, all.size()))) != null; ) {
            all.add(new Encoding(entry.offset(), entry.timestampMs()));
        }
        return all;
    }

    private static KeyHash slot(KeyHash row, int number) {
        return new KeyHash(row.high(), row.low() + number);
    }

    void clear() {
        slots.clear();
    }

    void retire() {
        slots.retire();
    }
}

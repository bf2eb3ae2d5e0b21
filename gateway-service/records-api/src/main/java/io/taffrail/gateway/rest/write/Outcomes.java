package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.kernel.fault.Rejected;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The outcomes of a body's records, in order. Consecutive records with the same outcome share an
 * entry, so a million records of one partition need only a few.
 */
public final class Outcomes implements AutoCloseable {

    /**
     * An entry is: partition (negative for the index of a rejection), record count, first offset,
     * timestamp.
     */
    private static final int ENTRY_BYTES = 4 + 4 + 8 + 8;

    /** For all different errors of a request, which stay on the heap until the response is sent. */
    private static final int MESSAGE_CHARS_MAX = 256 * 1024;

    private final HeldBytes entries;
    private final Map<Rejected, Integer> refusalNumbers = new HashMap<>();
    private final List<Rejected> refusals = new ArrayList<>();
    private final ByteBuffer entry = ByteBuffer.allocate(ENTRY_BYTES);

    private int place;
    private int alike;
    private long firstOffset;
    private long timestampMs;

    private int count;
    private int refusedCount;
    private int messageChars;
    private @Nullable Rejected lastRefusal;

    /** Receives the outcomes in order. */
    @FunctionalInterface
    public interface Visitor {

        /**
         * @param index the record's zero-based index
         * @param offset -1 if unknown
         * @param refusal why the record was not written, or null
         */
        void visit(
                int index, int partition, long offset, long timestampMs, @Nullable Rejected refusal)
                throws IOException;
    }

    Outcomes(RequestMemory memory) {
        this.entries = memory.hold();
    }

    void add(List<NewRecord> records, AwaitedDeliveries deliveries) {
        for (int i = 0; i < records.size(); i++) {
            Rejected refusal = deliveries.refusal(i);
            if (refusal != null) {
                addRefused(1, refusal);
            } else {
                long timestamp = deliveries.timestampMs(i, records.get(i));
                add(deliveries.partition(i), deliveries.offset(i), timestamp);
            }
        }
    }

    void add(Places places) {
        for (int i = 0; i < places.count(); i++) {
            add(places.partition(i), places.offset(i), places.timestampMs(i));
        }
    }

    void addRefused(int recordCount, Rejected refusal) {
        lastRefusal = refusal;
        refusedCount += recordCount;
        int number = number(refusal);
        for (int i = 0; i < recordCount; i++) {
            add(-1 - number, -1, 0);
        }
    }

    private int number(Rejected rejection) {
        boolean isListed =
                messageChars < MESSAGE_CHARS_MAX || refusalNumbers.containsKey(rejection);
        return refusalNumbers.computeIfAbsent(
                isListed
                        ? rejection
                        : new Rejected(
                                rejection.reason(),
                                "the record was rejected with "
                                        + rejection.reason()
                                        + ", and this response has too many errors to describe it: send it in a smaller request"),
                added -> {
                    messageChars += added.message().length();
                    refusals.add(added);
                    return refusals.size() - 1;
                });
    }

    private void add(int newPlace, long offset, long newTimestampMs) {
        boolean isAlike =
                alike > 0
                        && place == newPlace
                        && offset == offsetAt(firstOffset, alike)
                        && timestampMs == newTimestampMs;
        if (!isAlike) {
            store();
            place = newPlace;
            firstOffset = offset;
            timestampMs = newTimestampMs;
        }
        alike++;
        count++;
    }

    private void store() {
        if (alike > 0) {
            entry.clear().putInt(place).putInt(alike).putLong(firstOffset).putLong(timestampMs);
            entries.append(entry.array(), 0, ENTRY_BYTES);
            alike = 0;
        }
    }

    private static long offsetAt(long firstOffset, int index) {
        return firstOffset < 0 ? -1 : firstOffset + index;
    }

    int count() {
        return count;
    }

    public int refusedCount() {
        return refusedCount;
    }

    /** The last rejection, or null if there is none. */
    @Nullable Rejected lastRefusal() {
        return lastRefusal;
    }

    /** Call only after all outcomes have been added. */
    public void forEach(Visitor visitor) throws IOException {
        store();
        int index = 0;
        for (long at = 0; at < entries.size(); at += ENTRY_BYTES) {
            entries.copy(at, entry.array(), 0, ENTRY_BYTES);
            entry.clear();
            int partition = entry.getInt();
            int length = entry.getInt();
            long offset = entry.getLong();
            long timestamp = entry.getLong();
            Rejected refusal = partition < 0 ? refusals.get(-1 - partition) : null;
            for (int i = 0; i < length; i++) {
                visitor.visit(index++, partition, offsetAt(offset, i), timestamp, refusal);
            }
        }
    }

    @Override
    public void close() {
        entries.close();
    }
}

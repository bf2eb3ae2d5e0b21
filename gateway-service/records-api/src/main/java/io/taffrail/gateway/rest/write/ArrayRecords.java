package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.produce.NewRecord;
import java.util.ArrayList;
import java.util.List;

/** The records of a JSON array. The body is on the heap and already accounted for. */
public final class ArrayRecords implements RecordSource {

    private static final int PORTION_BYTES = BodyReader.PORTION_BYTES;

    private final JsonArray elements;
    private final Reader reader;
    private boolean hasNext;
    private int index;

    /** Converts the array's current element to a record. */
    @FunctionalInterface
    public interface Reader {

        /**
         * @param index the element's zero-based index
         * @throws ProblemException if the element is not a record
         */
        NewRecord read(JsonArray at, int index);
    }

    /**
     * @param elements positioned before the first element
     */
    public ArrayRecords(JsonArray elements, Reader reader) {
        this.elements = elements;
        this.reader = reader;
        this.hasNext = elements.next();
    }

    @Override
    public boolean hasNext() {
        return hasNext;
    }

    @Override
    public long nextHeapBytes() {
        return 0;
    }

    @Override
    public List<NewRecord> next() {
        List<NewRecord> records = new ArrayList<>();
        long bytes = 0;
        while (hasNext && records.size() < PORTION_RECORDS && bytes < PORTION_BYTES) {
            records.add(reader.read(elements, index++));
            bytes += records.getLast().weightBytes();
            hasNext = elements.next();
        }
        return records;
    }
}

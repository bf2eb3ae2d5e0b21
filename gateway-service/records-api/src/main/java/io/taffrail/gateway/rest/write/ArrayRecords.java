package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.produce.NewRecord;
import java.util.ArrayList;
import java.util.List;

/** The records of a JSON array, whose body is on the heap and counted already. */
public final class ArrayRecords implements RecordSource {

    private static final int PORTION_BYTES = BodyReader.PORTION_BYTES;

    private final JsonArray elements;
    private final Reader reader;
    private boolean hasNext;
    private int index;

    /** Makes a record of the element that the array stands on. */
    @FunctionalInterface
    public interface Reader {

        /**
         * @param index the element's number, from 0
         * @throws ProblemException when it is not a record
         */
        NewRecord read(JsonArray at, int index);
    }

    /**
     * @param elements before the first one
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

package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.produce.NewRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Supplies the records of one body in order, a portion at a time, so that a body with a million
 * short records does not create a million objects at once.
 */
public interface RecordSource {

    /** The maximum number of records in a portion. */
    int PORTION_RECORDS = 4096;

    boolean hasNext();

    /** The heap that the next portion uses until it is written. */
    long nextHeapBytes();

    /**
     * @throws ProblemException if a record cannot be parsed
     */
    List<NewRecord> next();

    /** Records that are already on the heap, and accounted for. */
    static RecordSource of(List<NewRecord> records) {
        return new RecordSource() {
            private boolean hasNext = !records.isEmpty();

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
                hasNext = false;
                return records;
            }
        };
    }

    /**
     * @param heapFactor the factor by which the conversion increases a portion's memory
     */
    default RecordSource map(int heapFactor, UnaryOperator<NewRecord> conversion) {
        RecordSource records = this;
        return new RecordSource() {
            private Iterator<NewRecord> unconverted = Collections.emptyIterator();
            private long heapBytes;

            @Override
            public boolean hasNext() {
                return unconverted.hasNext() || records.hasNext();
            }

            @Override
            public long nextHeapBytes() {
                return unconverted.hasNext() ? heapBytes : heapFactor * records.nextHeapBytes();
            }

            @Override
            public List<NewRecord> next() {
                if (!unconverted.hasNext()) {
                    heapBytes = nextHeapBytes();
                    unconverted = records.next().iterator();
                }
                // Default values can make a record far larger than it was in the request.
                List<NewRecord> converted = new ArrayList<>();
                long bytes = 0;
                while (unconverted.hasNext() && bytes < BodyReader.PORTION_BYTES) {
                    converted.add(conversion.apply(unconverted.next()));
                    bytes += converted.getLast().weightBytes();
                }
                return converted;
            }
        };
    }
}

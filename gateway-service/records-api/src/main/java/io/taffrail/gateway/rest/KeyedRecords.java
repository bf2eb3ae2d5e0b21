package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.NewRecord;
import java.util.List;

/**
 * Records for a compacted topic, which needs their keys. The broker would refuse records without a
 * key too, but with their whole batch.
 */
record KeyedRecords(RecordSource records, String topic) implements RecordSource {

    @Override
    public boolean hasNext() {
        return records.hasNext();
    }

    @Override
    public long nextHeapBytes() {
        return records.nextHeapBytes();
    }

    @Override
    public List<NewRecord> next() {
        List<NewRecord> portion = records.next();
        portion.forEach(record -> requireKey(record, topic));
        return portion;
    }

    static void requireKey(NewRecord record, String topic) {
        if (record.key() == null) {
            throw new ProblemException(
                    Problem.unprocessable(
                            "topic "
                                    + topic
                                    + " is compacted and the record has no key: add a Kafka-Key"
                                    + " header"));
        }
    }
}

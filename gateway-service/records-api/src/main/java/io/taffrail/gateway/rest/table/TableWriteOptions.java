package io.taffrail.gateway.rest.table;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ProduceRequest;
import io.taffrail.gateway.rest.write.RequestKey;

/** Reads the produce options of a table write, and rejects those that do not apply to it. */
final class TableWriteOptions {

    private TableWriteOptions() {}

    /** For a conditional write. */
    static void requireNoIdempotencyKey(HttpCall call) {
        if (RequestKey.isIn(call)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Idempotency-Key cannot be combined with If-Match or If-None-Match: omit it, and read the"
                                    + " key if a retry returns 412"));
        }
    }

    static ProduceRequest of(HttpCall call) {
        ProduceRequest options = ProduceRequest.of(call);
        if (options.key() != null || options.partition() != NewRecord.ANY_PARTITION) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the path specifies the key, which determines the partition: omit Kafka-Key and Kafka-Partition"));
        }
        if (ProduceRequest.isTombstone(call)) {
            throw new ProblemException(
                    Problem.badRequest("Kafka-Tombstone has no effect here: use DELETE"));
        }
        return options;
    }
}

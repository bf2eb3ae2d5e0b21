package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.produce.NewRecord;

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
        SubscribeQuery.refuse(
                call, "a table write always goes to the key's partition, with acks=all", "acks");
        SubscribeQuery.refuse(
                call,
                "a write is always compared with committed records: omit the parameter",
                "isolation");
        ProduceRequest options = ProduceRequest.of(call);
        if (options.key() != null || options.partition() != NewRecord.ANY_PARTITION) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the path specifies the key, which determines the partition: omit Kafka-Key and Kafka-Partition"));
        }
        if ("true".equalsIgnoreCase(call.header("Kafka-Tombstone"))) {
            throw new ProblemException(
                    Problem.badRequest("Kafka-Tombstone has no effect here: use DELETE"));
        }
        return options;
    }
}

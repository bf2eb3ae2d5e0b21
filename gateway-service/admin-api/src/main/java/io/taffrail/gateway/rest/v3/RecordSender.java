package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.Deliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.KeyedSender;
import io.taffrail.gateway.rest.RequestSchemas;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends version 3's records with acks=all, to topics that are there or are made by being named.
 *
 * @param schemas that records may name
 * @param bodies reads batches, and knows the bound of one record of a stream
 * @param keyed for requests with an idempotency key
 * @param recordsIn counts the records that were taken
 */
public record RecordSender(
        Cluster cluster,
        TopicDirectory topics,
        KnownSchemas schemas,
        BatchingProducer producer,
        Clock clock,
        BodyReader bodies,
        KeyedSender keyed,
        IntConsumer recordsIn) {

    static final int PAYLOAD = 42206;

    TopicImage topic(String clusterId, String name) {
        cluster.image(clusterId);
        return switch (topics.findOrCreate(name, cluster.caller())) {
            case Answer.Given<TopicImage> given -> given.value();
            case Answer.Refused<TopicImage> refused ->
                    throw new ProblemException(Cluster.problem(refused.rejected()));
        };
    }

    /** Why the caller may not write there any more, or null. */
    static @Nullable Rejected objection(CallerAccess caller, TopicImage topic) {
        Rejected objection = caller.objection(Operation.WRITE, ResourceKind.TOPIC, topic.name());
        return objection == null ? caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE) : objection;
    }

    void send(
            CallerAccess sender,
            TopicImage topic,
            NewRecord record,
            Deliveries deliveries,
            int tag) {
        int bytesMax = topics.recordBytesMax(topic.name());
        if (record.key() == null && topics.isCompacted(topic.name())) {
            deliveries.refused(
                    tag,
                    1,
                    new Rejected(
                            Rejection.INVALID_RECORD,
                            "Topic "
                                    + topic.name()
                                    + " is compacted, so each record requires a key."));
            return;
        }
        recordsIn.accept(1);
        producer.send(sender, topic, List.of(record), Acks.ALL, bytesMax, deliveries, tag);
    }

    /** For the records of one request. */
    RequestSchemas schemas(TopicImage topic) {
        return new RequestSchemas(schemas, topic.name(), cluster.caller());
    }

    long nowMs() {
        return clock.nowMs();
    }

    /** What is wrong with a record's data. */
    static Problem payload(String detail) {
        return new Problem(422, PAYLOAD, "payload", "Payload error", detail, false);
    }
}

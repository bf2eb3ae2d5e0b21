package io.taffrail.gateway.rest;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.body.Body;
import io.taffrail.gateway.body.BodyReader;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.link.Acks;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.BatchingProducer;
import io.taffrail.gateway.produce.ConditionalProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.table.KeyLookup;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.TableRecord;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code PUT} and {@code DELETE /topics/{t}/table/{key}}: a new latest record for a key. With
 * {@code If-Match} or {@code If-None-Match} the leader of the partition decides, since others may
 * write after this gateway has looked.
 */
final class TableWrites {

    private static final int ATTEMPTS_MAX = 8;

    private final TopicDirectory topics;
    private final TableReader reader;
    private final BatchingProducer producer;
    private final ConditionalProducer conditional;
    private final BodyReader bodies;
    private final IntConsumer recordsIn;
    private final Clock clock;
    private final OpenTransactions transactions;
    private final KnownSchemas schemas;

    /**
     * @param recordsIn counts the records that were taken
     */
    TableWrites(
            TopicDirectory topics,
            TableReader reader,
            BatchingProducer producer,
            ConditionalProducer conditional,
            BodyReader bodies,
            IntConsumer recordsIn,
            Clock clock,
            OpenTransactions transactions,
            KnownSchemas schemas) {
        this.schemas = schemas;
        this.topics = topics;
        this.reader = reader;
        this.producer = producer;
        this.conditional = conditional;
        this.bodies = bodies;
        this.recordsIn = recordsIn;
        this.clock = clock;
        this.transactions = transactions;
    }

    /** Where a record was written. */
    private record Written(int partition, long offset, long timestampMs) {}

    void put(HttpCall call, String topic, String key) throws IOException, InterruptedException {
        Write write = begin(call, topic, key);
        try (Body body = bodies.read(call.request())) {
            write.run(body.bytes());
        }
    }

    void delete(HttpCall call, String topic, String key) throws IOException, InterruptedException {
        begin(call, topic, key).run(null);
    }

    private Write begin(HttpCall call, String name, String keyText) {
        CallerAccess caller = call.caller();
        call.require(Operation.WRITE, ResourceKind.TOPIC, name);
        Preconditions conditions = Preconditions.of(call);
        if (!conditions.areNone()) {
            // The answer tells of the present record.
            call.require(Operation.READ, ResourceKind.TOPIC, name);
        }
        Rejected overQuota = caller.overQuota(QuotaKey.PRODUCER_BYTE_RATE);
        if (overQuota != null) {
            throw new ProblemException(Problem.of(overQuota));
        }
        SubscribeQuery.refuse(
                call, "a table writes to the partition that has the key, with acks=all", "acks");
        SubscribeQuery.refuse(
                call, "a write is compared with committed records: leave it out", "isolation");
        ProduceRequest options = ProduceRequest.of(call);
        if (options.key() != null || options.partition() != NewRecord.ANY_PARTITION) {
            throw new ProblemException(
                    Problem.badRequest(
                            "the key is in the path, and its partition follows from it: leave out"
                                    + " Kafka-Key and Kafka-Partition"));
        }
        if ("true".equalsIgnoreCase(call.header("Kafka-Tombstone"))) {
            throw new ProblemException(
                    Problem.badRequest("Kafka-Tombstone has no effect here: use DELETE"));
        }
        TopicImage topic = ReadEndpoint.orProblem(topics.find(name, caller));
        RecordForm form = ReadEndpoint.orProblem(producer.form(topic));
        TableKeys key = TableKeys.of(call, name, keyText, schemas);
        return new Write(call, topic, form, key, options, conditions);
    }

    /** One request. */
    private final class Write {

        private final HttpCall call;
        private final TopicImage topic;
        private final RecordForm form;
        private final TableKeys key;
        private final ProduceRequest options;
        private final Preconditions conditions;

        Write(
                HttpCall call,
                TopicImage topic,
                RecordForm form,
                TableKeys key,
                ProduceRequest options,
                Preconditions conditions) {
            this.call = call;
            this.topic = topic;
            this.form = form;
            this.key = key;
            this.options = options;
            this.conditions = conditions;
        }

        /**
         * @param value null for a tombstone
         */
        void run(byte @Nullable [] value) throws IOException, InterruptedException {
            List<TopicPartition> partitions =
                    topic.partitions().stream()
                            .map(each -> new TopicPartition(topic.name(), each.partition()))
                            .toList();
            Map<TopicPartition, Long> atLeast = Map.of();
            for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
                KeyLookup found =
                        ReadEndpoint.orProblem(reader.find(partitions, key.forms(), atLeast));
                TableRecord latest = found.latest();
                require(latest);
                if (latest == null && value == null) {
                    throw new ProblemException(TableEndpoint.absence(topic.name(), key.text()));
                }
                NewRecord record = record(latest, value);
                if (conditions.areNone()) {
                    finish(found, value, write(record));
                    return;
                }
                var partition = new TopicPartition(topic.name(), record.partition());
                switch (writeIf(found, latest, record)) {
                    case AppendOutcome.Appended(long offset, long timeMs) -> {
                        long timestampMs = timeMs < 0 ? record.timestampMs() : timeMs;
                        finish(found, value, new Written(record.partition(), offset, timestampMs));
                        return;
                    }
                    case AppendOutcome.Changed(long offset) -> {
                        transactions.awaitEnd(partition, offset);
                        atLeast = Map.of(partition, offset + 1);
                    }
                    case AppendOutcome.LookAgain() -> {
                        transactions.awaitEnd(partition, found.searchedTo(partition));
                        atLeast = Map.of();
                    }
                }
            }
            throw new ProblemException(
                    Problem.overloaded(
                            "others write to partitions of "
                                    + topic.name()
                                    + " faster than the key can be looked up: try again"));
        }

        private void require(@Nullable TableRecord latest) {
            String tag = latest == null ? null : latest.tag();
            if (conditions.hold(tag)) {
                return;
            }
            if (tag != null) {
                call.response().setHeader("ETag", tag);
            }
            throw new ProblemException(
                    new Problem(
                            412,
                            412,
                            "precondition-failed",
                            "Precondition failed",
                            tag == null
                                    ? "the key " + key.text() + " has no record now"
                                    : "the record of key "
                                            + key.text()
                                            + " has the ETag "
                                            + tag
                                            + " now: read it again, and send that",
                            false));
        }

        /** To where the key is, or to where Kafka's clients send it. */
        private NewRecord record(@Nullable TableRecord latest, byte @Nullable [] value) {
            byte[] bytes = latest == null ? key.first() : latest.key();
            int partition =
                    latest == null
                            ? Murmur2.partition(bytes, topic.partitions().size())
                            : latest.partition().partition();
            Long timestampMs = options.timestampMs();
            var record =
                    new NewRecord(
                            bytes,
                            value,
                            options.headers(),
                            partition,
                            timestampMs == null ? clock.nowMs() : timestampMs);
            // Another form of the key would be another key.
            RecordForm now = latest == null ? form : form.withStoredKey();
            return ReadEndpoint.orProblem(now.encode(record));
        }

        private Written write(NewRecord record) throws InterruptedException {
            var delivery = new AwaitedDeliveries(1);
            producer.sendOne(
                    call.caller(),
                    topic,
                    form.done(),
                    record,
                    Acks.ALL,
                    topics.recordBytesMax(topic.name()),
                    delivery);
            delivery.await();
            Rejected rejected = delivery.refusal(0);
            if (rejected != null) {
                throw new ProblemException(Problem.of(rejected));
            }
            return new Written(
                    delivery.partition(0), delivery.offset(0), delivery.timestampMs(0, record));
        }

        private AppendOutcome writeIf(
                KeyLookup found, @Nullable TableRecord latest, NewRecord record) {
            var partition = new TopicPartition(topic.name(), record.partition());
            var condition =
                    new AppendCondition(
                            latest == null ? key.first() : latest.key(),
                            latest == null ? -1 : latest.offset(),
                            found.searchedTo(partition),
                            false);
            try (ConditionalProducer.Sending sending =
                    ReadEndpoint.orProblem(
                            conditional.begin(
                                    call.caller(),
                                    topic,
                                    form.done(),
                                    record,
                                    topics.recordBytesMax(topic.name())))) {
                return switch (sending.send(condition)) {
                    case Answer.Given<AppendOutcome> given -> given.value();
                    case Answer.Refused<AppendOutcome>(Rejected rejected) ->
                            throw new ProblemException(problem(rejected));
                };
            }
        }

        private void finish(KeyLookup found, byte @Nullable [] value, Written written)
                throws IOException, InterruptedException {
            if (value == null) {
                // Otherwise the key would have the record of another partition now.
                for (TableRecord other : found.records().subList(1, found.records().size())) {
                    write(record(other, null));
                }
            }
            recordsIn.accept(1);
            boolean isNew = value != null && found.latest() == null;
            answer(isNew ? 201 : 200, value != null, written);
        }

        private void answer(int status, boolean hasValue, Written written) throws IOException {
            if (hasValue && written.offset() >= 0) {
                call.response()
                        .setHeader("ETag", TableRecord.tag(written.partition(), written.offset()));
            }
            if ("minimal".equals(call.preference("return"))) {
                if (written.offset() >= 0) {
                    TableEndpoint.place(call, written.partition(), written.offset());
                }
                call.empty(204);
                return;
            }
            var out = new JsonBytes(160);
            out.ascii("{\"topic\":").string(topic.name()).raw((byte) ',');
            ProduceEndpoint.place(
                    out,
                    written.partition(),
                    written.offset(),
                    written.timestampMs(),
                    new IsoTime());
            out.ascii("}\n");
            call.send(status, "application/json", out.array(), out.size());
        }
    }

    private static Problem problem(Rejected rejected) {
        return rejected.reason() == Rejection.UNSUPPORTED_VERSION
                ? new Problem(
                        501, 501, "not-implemented", "Not implemented", rejected.message(), false)
                : Problem.of(rejected);
    }
}

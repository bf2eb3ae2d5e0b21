package io.taffrail.gateway.dashboard.sample;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.dashboard.sample.NewestRecords.Sample;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.schema.SchemaType;
import io.taffrail.schema.suggest.Inference;
import io.taffrail.schema.suggest.NoSuggestion;
import io.taffrail.schema.suggest.Suggestion;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Suggests a schema for a topic's values, based on its newest records. */
public final class SchemaSampler {

    private static final int RECORDS_MAX = 1_000;

    /** Parsing a record takes many times its size, and all records are kept for a final check. */
    private static final int RECORD_BYTES_MAX = 1 << 20;

    private static final int BYTES_MAX = 16 << 20;

    private final NewestRecords newest;
    private final KnownSchemas schemas;

    public SchemaSampler(NewestRecords newest, KnownSchemas schemas) {
        this.schemas = schemas;
        this.newest = newest;
    }

    /**
     * A schema in the format that the registry accepts.
     *
     * @param records the number of records that it was inferred from
     * @param notes the uncertainties of the suggestion
     */
    public record SuggestedSchema(
            String topic, String schemaType, String schema, int records, List<String> notes) {}

    /**
     * Takes at most about two seconds.
     *
     * @param wanted the schema type, or null for the one that suits the records
     * @throws NoSuggestion if no schema can be inferred from the records
     */
    public CallResult<SuggestedSchema> suggest(String topic, @Nullable SchemaType wanted)
            throws InterruptedException, NoSuggestion {
        var values = new Values(DataDecoder.ofValues(schemas, topic));
        CallResult<Sample> read =
                newest.read(topic, RECORDS_MAX, (_, record) -> values.add(record));
        if (read instanceof CallResult.Failure<Sample> rejected) {
            return CallResult.failure(rejected.rejected());
        }
        if (values.inference.records() == 0) {
            throw new NoSuggestion(values.whyNone(topic));
        }
        Suggestion found = values.inference.suggest(topic, wanted);
        List<String> notes = new ArrayList<>(values.notes());
        notes.addAll(found.notes());
        return CallResult.of(
                new SuggestedSchema(
                        topic, found.type().name(), found.text(), found.records(), notes));
    }

    /** Collects the usable values, and counts the skipped ones. */
    private static final class Values {

        private final Inference inference = new Inference();
        private final TreeSet<Integer> schemaIds = new TreeSet<>();
        private int withoutValue;
        private int withSchema;
        private int withoutJson;
        private int tooLarge;
        private long bytes;
        private final DataDecoder decoder;

        Values(DataDecoder decoder) {
            this.decoder = decoder;
        }

        void add(BatchReader record) {
            ByteBuffer value = record.value();
            if (value == null) {
                withoutValue++;
                return;
            }
            if (value.remaining() > RECORD_BYTES_MAX || bytes + value.remaining() > BYTES_MAX) {
                tooLarge++;
                return;
            }
            byte[] copy = new byte[value.remaining()];
            value.duplicate().get(copy);
            if (decoder.find(value, record, false)) {
                withSchema++;
                schemaIds.add(decoder.schemaId());
            } else if (inference.add(copy)) {
                bytes += copy.length;
            } else {
                withoutJson++;
            }
        }

        String whyNone(String topic) {
            if (withSchema > 0) {
                return "the newest records of %s already have a schema, with id %s"
                        .formatted(topic, schemaIds.last());
            }
            if (withoutJson + tooLarge > 0) {
                return "none of the newest records of "
                        + topic
                        + " is JSON: write its schema manually";
            }
            return withoutValue > 0
                    ? "the newest records of " + topic + " have no values"
                    : "topic " + topic + " has no records: produce some JSON records, then retry";
        }

        List<String> notes() {
            List<String> notes = new ArrayList<>();
            addSkipped(notes, withSchema, "already written with schema " + schemaIds);
            addSkipped(notes, withoutJson, "not JSON");
            addSkipped(notes, tooLarge, "too large");
            return notes;
        }

        private static void addSkipped(List<String> notes, int records, String why) {
            if (records > 0) {
                notes.add(
                        records
                                + (records == 1
                                        ? " record was skipped: "
                                        : " records were skipped: ")
                                + why);
            }
        }
    }
}

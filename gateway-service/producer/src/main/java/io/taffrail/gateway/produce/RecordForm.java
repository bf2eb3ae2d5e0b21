package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;
import org.jspecify.annotations.Nullable;

/**
 * How the records of a topic are written: with the schemas that it has at the moment. Immutable.
 *
 * @param keys null for keys without a schema
 * @param values null for values without a schema
 * @param isDone whether the records have this form already
 * @param originals null to ignore the schemas that records name
 * @param keyVersions of a compacted topic, or none if its stored keys are not to be looked up
 */
public record RecordForm(
        @Nullable DataForm keys,
        @Nullable DataForm values,
        boolean isDone,
        @Nullable OriginalSchemas originals,
        KeyVersions keyVersions) {

    /** Of a topic that stores records as they come. */
    static final RecordForm PLAIN = new RecordForm(null, null, true);

    public RecordForm(@Nullable DataForm keys, @Nullable DataForm values, boolean isDone) {
        this(keys, values, isDone, null, KeyVersions.NONE);
    }

    /** The same for a record whose key is in the log already, as it is there. */
    public RecordForm withStoredKey() {
        return new RecordForm(null, values, isDone, originals, KeyVersions.NONE);
    }

    /** The same for records that {@link #encode} has made. */
    public RecordForm done() {
        return new RecordForm(keys, values, true);
    }

    /** The record as it is stored, or why it does not fit. A missing key or value stays missing. */
    public Answer<NewRecord> encode(NewRecord record) {
        NewRecord encoded = record;
        if (originals != null) {
            encoded = originals.encode(originals.encode(record, true, keys), false, values);
        }
        if (isDone) {
            return Answer.of(encoded);
        }
        try {
            encoded = encode(encoded, true, keys);
        } catch (Misfit e) {
            return Answer.refused(misfit("key", e));
        }
        try {
            return Answer.of(encode(encoded, false, values));
        } catch (Misfit e) {
            return Answer.refused(misfit("value", e));
        }
    }

    private static NewRecord encode(NewRecord record, boolean isKey, @Nullable DataForm form)
            throws Misfit {
        byte[] data = isKey ? record.key() : record.value();
        if (form == null || data == null) {
            return record;
        }
        Notation notation = (isKey ? record.keyOrigin() : record.valueOrigin()).notation();
        SchemaHeader header = notation == Notation.UNSTATED ? record.schemaHeader(isKey) : null;
        if (header != null) {
            try {
                form.require(header, data);
                return record;
            } catch (Misfit e) {
                // An edited copy of a record has JSON, and still the header of the original.
                if (!GivenData.beginsAsJson(data)) {
                    throw e;
                }
            }
        }
        return record.withEncoded(
                isKey, form.encode(data, notation), record.headersWithoutSchema(isKey));
    }

    /** Why the sender may not write that record, or null. A token names keys as text. */
    @Nullable Rejected objection(CallerAccess sender, NewRecord record) {
        byte[] key = record.key();
        if (sender.scope() == null || key == null) {
            return sender.objectionToRecord(key);
        }
        // The header would make readers see another key than the one that the token allows.
        if (record.schemaHeader(true) != null) {
            return sender.objectionToRecord(null);
        }
        boolean isText = record.keyOrigin().notation() == Notation.STRING;
        return sender.objectionToRecord(keys == null || isText ? key : keys.text(key));
    }

    private static Rejected misfit(String what, Misfit why) {
        return new Rejected(
                why.isTooLarge() ? Rejection.MESSAGE_TOO_LARGE : Rejection.INVALID_RECORD,
                "the " + what + " " + why.getMessage());
    }
}

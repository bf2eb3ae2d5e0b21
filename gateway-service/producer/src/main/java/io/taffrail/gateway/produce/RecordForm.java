package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.schema.SchemaHeader;
import io.taffrail.schema.format.GivenData;
import io.taffrail.schema.format.GivenData.Notation;
import io.taffrail.schema.format.Misfit;
import org.jspecify.annotations.Nullable;

/**
 * How the records of a topic are encoded, given its current schemas. Immutable.
 * @param keys null for keys without a schema
 * @param values null for values without a schema
 * @param isDone whether the records are already encoded
 * @param originals null to ignore the schemas that records name
 * @param keyVersions the key schema versions of a compacted topic, or none to skip the lookup of
 * stored keys
 */
public record RecordForm(
        @Nullable DataForm keys,
        @Nullable DataForm values,
        boolean isDone,
        @Nullable OriginalSchemas originals,
        KeyVersions keyVersions) {

    /** For a topic that stores records unchanged. */
    static final RecordForm PLAIN = new RecordForm(null, null, true);

    public RecordForm(@Nullable DataForm keys, @Nullable DataForm values, boolean isDone) {
        this(keys, values, isDone, null, KeyVersions.NONE);
    }

    /** The form for a record whose key already has its stored encoding. */
    public RecordForm withStoredKey() {
        return new RecordForm(null, values, isDone, originals, KeyVersions.NONE);
    }

    /** The form for records that {@link #encode} has returned. */
    public RecordForm done() {
        return new RecordForm(keys, values, true);
    }

    /**
     * The record as it is stored, or its schema violation. A missing key or value stays missing.
     */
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
                // An edited copy of a record has JSON data but still the original's header.
                if (!GivenData.beginsAsJson(data)) {
                    throw e;
                }
            }
        }
        return record.withEncoded(
                isKey, form.encode(data, notation), record.headersWithoutSchema(isKey));
    }

    /** Why the sender may not write the record, or null. A token's scope lists keys as text. */
    @Nullable Rejected objection(CallerAccess sender, NewRecord record) {
        byte[] key = record.key();
        if (sender.scope() == null || key == null) {
            return sender.objectionToRecord(key);
        }
        // The header would make consumers decode a different key than the token allows.
        if (record.schemaHeader(true) != null) {
            return sender.objectionToRecord(null);
        }
        boolean isText = record.keyOrigin().notation() == Notation.STRING;
        return sender.objectionToRecord(keys == null || isText ? key : keys.text(key));
    }

    private static Rejected misfit(String what, Misfit why) {
        return new Rejected(
                why.isTooLarge() ? ErrorCode.MESSAGE_TOO_LARGE : ErrorCode.INVALID_RECORD,
                "the " + what + " " + why.getMessage());
    }
}

package io.taffrail.gateway.produce;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.schema.DataForm;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.schema.format.Misfit;
import org.jspecify.annotations.Nullable;

/**
 * How the records of a topic are written: with the schemas that it has at the moment. Immutable.
 *
 * @param keys null for keys without a schema
 * @param values null for values without a schema
 * @param isDone whether the records have this form already
 */
public record RecordForm(@Nullable DataForm keys, @Nullable DataForm values, boolean isDone) {

    /** Of a topic without schemas, which stores records as they come. */
    static final RecordForm PLAIN = new RecordForm(null, null, true);

    /** The same for a record whose key is in the log already, as it is there. */
    public RecordForm withStoredKey() {
        return new RecordForm(null, values, isDone);
    }

    /** The same for records that {@link #encode} has made. */
    public RecordForm done() {
        return new RecordForm(keys, values, true);
    }

    /** The record as it is stored, or why it does not fit. A missing key or value stays missing. */
    public Answer<NewRecord> encode(NewRecord record) {
        if (isDone) {
            return Answer.of(record);
        }
        byte[] key = record.key();
        byte[] value = record.value();
        if (keys != null && key != null) {
            try {
                key = keys.encode(key);
            } catch (Misfit e) {
                return Answer.refused(misfit("key", e));
            }
        }
        if (values != null && value != null) {
            try {
                value = values.encode(value);
            } catch (Misfit e) {
                return Answer.refused(misfit("value", e));
            }
        }
        return Answer.of(
                new NewRecord(
                        key, value, record.headers(), record.partition(), record.timestampMs()));
    }

    /** Why the sender may not write a record with that key, or null. A token names keys as text. */
    @Nullable Rejected objection(CallerAccess sender, byte @Nullable [] key) {
        if (sender.scope() == null || keys == null || key == null) {
            return sender.objectionToRecord(key);
        }
        return sender.objectionToRecord(keys.text(key));
    }

    private static Rejected misfit(String what, Misfit why) {
        return new Rejected(Rejection.INVALID_RECORD, "the " + what + " " + why.getMessage());
    }
}

package io.taffrail.broker.schema;

import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.broker.storage.RecordCheck.Verdict;
import io.taffrail.protocol.records.BatchReader;
import org.jspecify.annotations.Nullable;

/**
 * The schema validation that a topic requires of its records.
 *
 * @param keys null if keys are not validated
 * @param values null if values are not validated
 */
record SchemaCheck(@Nullable SchemaIdValidator keys, @Nullable SchemaIdValidator values)
        implements RecordCheck {

    @Override
    public Verdict validate(BatchReader record) {
        Verdict ofKey = keys == null ? Verdict.VALID : keys.validate(record);
        if (values == null || ofKey == Verdict.VIOLATION) {
            return ofKey;
        }
        Verdict ofValue = values.validate(record);
        return ofValue == Verdict.VALID ? ofKey : ofValue;
    }

    @Override
    public String violation(BatchReader record) {
        String ofKey = keys == null ? null : keys.violation(record);
        if (ofKey != null) {
            return ofKey;
        }
        String ofValue = values == null ? null : values.violation(record);
        return ofValue == null ? "has a schema that was only just registered: retry" : ofValue;
    }
}

package io.taffrail.broker.schema;

import io.taffrail.broker.storage.RecordCheck;
import io.taffrail.protocol.records.BatchReader;
import org.jspecify.annotations.Nullable;

/**
 * The schema validation that a topic requires of its records.
 * @param keys null if keys are not validated
 * @param values null if values are not validated
 */
record SchemaCheck(@Nullable PartSchemas keys, @Nullable PartSchemas values)
        implements RecordCheck {

    @Override
    public Verdict judge(BatchReader record) {
        Verdict ofKey = keys == null ? Verdict.FITS : keys.judge(record);
        if (values == null || ofKey == Verdict.MISFIT) {
            return ofKey;
        }
        Verdict ofValue = values.judge(record);
        return ofValue == Verdict.FITS ? ofKey : ofValue;
    }

    @Override
    public String objection(BatchReader record) {
        String ofKey = keys == null ? null : keys.objection(record);
        if (ofKey != null) {
            return ofKey;
        }
        String ofValue = values == null ? null : values.objection(record);
        return ofValue == null ? "has a schema that was only just registered: retry" : ofValue;
    }
}

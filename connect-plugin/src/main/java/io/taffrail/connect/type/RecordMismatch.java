package io.taffrail.connect.type;

import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.sink.SinkRecord;

/**
 * A record cannot be converted, so a retry would fail too. The gateway's alert quotes the start of
 * the message.
 */
public final class RecordMismatch extends DataException {

    private static final long serialVersionUID = 1L;

    private final String field;
    private final String reason;
    private final boolean isUnknownField;

    public RecordMismatch(String reason) {
        this("", reason, false);
    }

    private RecordMismatch(String field, String reason, boolean isUnknownField) {
        super(field.isEmpty() ? reason : "field " + field + ": " + reason);
        this.field = field;
        this.reason = reason;
        this.isUnknownField = isUnknownField;
    }

    static RecordMismatch unknownField(String name) {
        return new RecordMismatch(name, "it has no column. Add it to the setting columns", true);
    }

    public boolean isUnknownField() {
        return isUnknownField;
    }

    public RecordMismatch within(String name) {
        return new RecordMismatch(
                field.isEmpty() ? name : name + "." + field, reason, isUnknownField);
    }

    public RecordMismatch at(SinkRecord record) {
        return new RecordMismatch(
                "Offset %d of %s-%d%s %s."
                        .formatted(
                                record.originalKafkaOffset(),
                                record.originalTopic(),
                                record.originalKafkaPartition(),
                                field.isEmpty() ? ":" : ",",
                                getMessage()));
    }
}

package io.taffrail.protocol.wire;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.protocol.errors.ErrorTable;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The result for one item of a {@link QueueCommand}.
 *
 * @param isUnchanged whether there was nothing to do: the record was already finished or, for a
 *     redrive, was unfinished
 * @param counts the result of DESCRIBE
 * @param record the result of INSPECT
 */
public record QueueResult(
        @Nullable Rejection error,
        boolean isUnchanged,
        @Nullable QueueCounts counts,
        @Nullable QueuedRecord record) {

    private static final int HAS_COUNTS = 1;
    private static final int HAS_RECORD = 2;

    public static final QueueResult DONE = new QueueResult(null, false, null, null);
    public static final QueueResult UNCHANGED = new QueueResult(null, true, null, null);

    public static QueueResult of(QueueCounts counts) {
        return new QueueResult(null, false, counts, null);
    }

    public static QueueResult of(QueuedRecord record) {
        return new QueueResult(null, false, null, record);
    }

    public static QueueResult failed(Rejection error) {
        return new QueueResult(error, false, null, null);
    }

    public static QueueResult failed(ErrorCode reason, String message) {
        return failed(new Rejection(reason, message));
    }

    public static @Nullable Rejection firstError(List<QueueResult> results) {
        return results.stream()
                .map(QueueResult::error)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    public boolean hasFailedWith(ErrorCode reason) {
        return error != null && error.reason() == reason;
    }

    void write(FieldWriter out) {
        writeError(out, error);
        out.bool(isUnchanged);
        out.u8(counts != null ? HAS_COUNTS : record != null ? HAS_RECORD : 0);
        if (counts != null) {
            RecordFields.write(out, counts);
        } else if (record != null) {
            RecordFields.write(out, record);
        }
    }

    static QueueResult read(FieldReader in) {
        Rejection error = readError(in);
        boolean isUnchanged = in.bool();
        int content = in.u8();
        if (content > HAS_RECORD) {
            throw new UnreadableMetadata("a queue's result has the unknown content " + content);
        }
        return new QueueResult(
                error,
                isUnchanged,
                content == HAS_COUNTS ? RecordFields.read(in, QueueCounts.class) : null,
                content == HAS_RECORD ? RecordFields.read(in, QueuedRecord.class) : null);
    }

    static void writeError(FieldWriter out, @Nullable Rejection error) {
        out.number(error == null ? 0 : ErrorTable.code(error.reason()));
        if (error != null) {
            out.text(error.message());
        }
    }

    static @Nullable Rejection readError(FieldReader in) {
        ErrorCode reason = ErrorTable.rejection((short) in.integer());
        return reason == null ? null : new Rejection(reason, in.text());
    }
}

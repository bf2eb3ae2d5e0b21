package io.taffrail.protocol.wire;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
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
 */
public record QueueResult(
        @Nullable Rejection error, boolean isUnchanged, @Nullable QueueCounts counts) {

    public static final QueueResult DONE = new QueueResult(null, false, null);
    public static final QueueResult UNCHANGED = new QueueResult(null, true, null);

    public static QueueResult failed(Rejection error) {
        return new QueueResult(error, false, null);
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
        out.bool(counts != null);
        if (counts != null) {
            RecordFields.write(out, counts);
        }
    }

    static QueueResult read(FieldReader in) {
        return new QueueResult(
                readError(in),
                in.bool(),
                in.bool() ? RecordFields.read(in, QueueCounts.class) : null);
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

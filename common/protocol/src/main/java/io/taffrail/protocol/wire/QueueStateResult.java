package io.taffrail.protocol.wire;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import org.jspecify.annotations.Nullable;

/**
 * @param state for a load, the stored state; empty if there is none
 */
@SuppressWarnings("ArrayRecordComponent")
public record QueueStateResult(@Nullable Rejection error, byte[] state) {

    public static QueueStateResult failed(ErrorCode reason, String message) {
        return new QueueStateResult(new Rejection(reason, message), new byte[0]);
    }

    void write(FieldWriter out) {
        QueueResult.writeError(out, error);
        out.bytes(state);
    }

    static QueueStateResult read(FieldReader in) {
        return new QueueStateResult(QueueResult.readError(in), in.bytes());
    }
}

package io.taffrail.broker.storage.validation;

import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/** A batch's place among the batches that its producer has in flight. */
public interface BatchOrder {

    /** For a batch without sequence numbers, or whose sender has only one in flight. */
    BatchOrder NONE =
            new BatchOrder() {
                @Override
                public @Nullable Rejection takeRejection() {
                    return null;
                }

                @Override
                public void onRejected(Rejection rejection) {}
            };

    /**
     * The error for this batch if the producer still has to retry an earlier one, otherwise null. A
     * repeated batch gets none, because the producer may have given up the earlier one.
     */
    @Nullable Rejection takeRejection();

    /** The log calls this immediately, because the next batch can be part of the same write. */
    void onRejected(Rejection rejection);

    /** Records the batch's final result, and returns the one that the producer receives. */
    default AppendResult report(AppendResult result) {
        if (!(result instanceof Rejected rejected)) {
            return result;
        }
        onRejected(rejected.rejected());
        Rejection inherited =
                rejected.rejected().reason() == ErrorCode.OUT_OF_ORDER_SEQUENCE_NUMBER
                        ? takeRejection()
                        : null;
        return inherited == null ? result : new Rejected(inherited);
    }
}

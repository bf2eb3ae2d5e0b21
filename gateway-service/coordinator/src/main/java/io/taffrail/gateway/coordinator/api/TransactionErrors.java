package io.taffrail.gateway.coordinator.api;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.errors.ErrorTable;

/**
 * Maps rejections to the error codes that an API version supports.
 *
 * @param fencedFrom the first version with PRODUCER_FENCED (KIP-588)
 * @param abortableFrom the first version with TRANSACTION_ABORTABLE (KIP-890)
 */
record TransactionErrors(int fencedFrom, int abortableFrom) {

    short code(ErrorCode reason, short version) {
        return ErrorTable.code(
                switch (reason) {
                    case PRODUCER_FENCED ->
                            version >= fencedFrom ? reason : ErrorCode.INVALID_PRODUCER_EPOCH;
                    case TRANSACTION_ABORTABLE ->
                            version >= abortableFrom ? reason : ErrorCode.INVALID_TXN_STATE;
                    default -> reason;
                });
    }
}

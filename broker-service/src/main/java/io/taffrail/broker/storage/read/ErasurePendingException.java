package io.taffrail.broker.storage.read;

import java.io.IOException;

/** The read could return erased records. It succeeds when this replica has removed them. */
public final class ErasurePendingException extends IOException {

    private static final long serialVersionUID = 1L;

    ErasurePendingException(long endOffset) {
        super(
                "the replica is still erasing records before offset %d: retry when it has finished"
                        .formatted(endOffset));
    }
}

package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.WaitingWrite;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A request with a key, until the key's entry is in the log or the request has failed. */
final class PendingWrite extends WaitingWrite {

    final KeyHash key;
    final KeyHash fingerprint;
    final CompletableFuture<CallResult<KeyedOutcome>> result;

    /** Whether it only looks up the key. It is queued like a write until the log is read. */
    final boolean isLookup;

    /** Whether a transaction with this write may have committed without a response. */
    boolean isUndecided;

    /** The entry of a claimed key whose records are written. */
    @Nullable KeyEntry stored;

    PendingWrite(
            KeyedWrite keyed,
            AtomicWrite write,
            long untilNs,
            CompletableFuture<CallResult<KeyedOutcome>> result) {
        super(write, untilNs);
        this.key = keyed.key();
        this.fingerprint = keyed.fingerprint();
        this.result = result;
        this.isLookup = keyed.content().length == 0;
    }
}

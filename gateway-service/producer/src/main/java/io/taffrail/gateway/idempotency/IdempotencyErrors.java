package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.KeyMemory;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** The errors for requests with an idempotency key. */
final class IdempotencyErrors {

    private IdempotencyErrors() {}

    static Rejection inProgress() {
        return new Rejection(
                ErrorCode.DUPLICATE_RESOURCE,
                "another request with this Idempotency-Key is in progress: retry in a second to get its response");
    }

    static Rejection moved() {
        return new Rejection(ErrorCode.NOT_COORDINATOR, "the idempotency key has moved: retry");
    }

    static Rejection unconfirmed(TopicPartition partition) {
        return new Rejection(
                ErrorCode.REQUEST_TIMED_OUT,
                "the leader of " + partition + " has not confirmed the write");
    }

    /** The result of a lookup for an unused key. */
    static Rejection unused() {
        return new Rejection(ErrorCode.INVALID_REQUEST, "no request has used this Idempotency-Key");
    }

    static Rejection keyReused() {
        return new Rejection(
                ErrorCode.INVALID_RECORD,
                "this Idempotency-Key was used for a request with a different path, header or body, or"
                        + " before one of its topics was recreated: use a new key for each request, and reuse a key"
                        + " only to retry");
    }

    static Rejection full(KeyMemory memory) {
        return new Rejection(
                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                "cannot store another Idempotency-Key: the keys of this gateway use "
                        + memory.takenBytes()
                        + " of at most "
                        + memory.bytesMax()
                        + " bytes; "
                        + memory.space().remedy());
    }

    static Rejection undecided(Rejection last) {
        return new Rejection(
                ErrorCode.REQUEST_TIMED_OUT,
                "it is not yet known whether the records were written: retry the same request with the same"
                        + " Idempotency-Key, which writes them exactly once ("
                        + last.message()
                        + ")");
    }
}

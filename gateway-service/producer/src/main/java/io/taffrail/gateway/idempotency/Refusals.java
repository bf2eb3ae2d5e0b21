package io.taffrail.gateway.idempotency;

import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;

/** Why a request with an idempotency key is not carried out. */
final class Refusals {

    private Refusals() {}

    static Rejected underWay() {
        return new Rejected(
                Rejection.DUPLICATE_RESOURCE,
                "another request with this Idempotency-Key is under way: send it again in a second"
                        + " to get its answer");
    }

    /** The result of a lookup, in the code that earlier releases return for empty content. */
    static Rejected unused() {
        return new Rejected(Rejection.INVALID_REQUEST, "no request has used this Idempotency-Key");
    }

    static Rejected ofAnother() {
        return new Rejected(
                Rejection.INVALID_RECORD,
                "this Idempotency-Key belongs to another request, with another path, header or"
                        + " body, or from before one of its topics was recreated: use a new key for each request, and the old one to repeat it");
    }

    static Rejected full(KeyMemory memory) {
        return new Rejected(
                Rejection.THROTTLING_QUOTA_EXCEEDED,
                "no room for another Idempotency-Key: the keys of this gateway take "
                        + memory.takenBytes()
                        + " of at most "
                        + memory.bytesMax()
                        + " bytes; "
                        + memory.space().remedy()
                        + ", or add gateways");
    }

    static Rejected undecided(Rejected last) {
        return new Rejected(
                Rejection.REQUEST_TIMED_OUT,
                "it is not known yet whether the records were written: send the same request with"
                        + " the same Idempotency-Key again, which writes them once ("
                        + last.message()
                        + ")");
    }
}

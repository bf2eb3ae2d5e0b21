package io.taffrail.gateway.rest.v2;

import io.taffrail.gateway.consume.PullRejectedException;
import io.taffrail.gateway.http.Problem;
import io.taffrail.kernel.fault.Rejection;

/** Maps consumer errors to the error codes of the REST proxy v2 API. */
final class PullProblems {

    private PullProblems() {}

    static Problem of(PullRejectedException error) {
        String detail = String.valueOf(error.getMessage());
        return switch (error.reason()) {
            case STATE -> state(detail);
            case INVALID -> ConsumerBody.unprocessable(detail).problem();
            case UNKNOWN_INSTANCE ->
                    new Problem(
                            404, 40403, "unknown-consumer", "Consumer not found", detail, false);
            case EXISTS ->
                    new Problem(409, 40902, "consumer-exists", "Consumer exists", detail, false);
            case TOO_MANY ->
                    new Problem(
                            429, 42901, "too-many-consumers", "Too many consumers", detail, true);
            case BUSY -> Problem.overloaded(detail);
            case CLUSTER -> {
                Rejection rejection = error.rejected();
                yield rejection == null ? Problem.overloaded(detail) : of(rejection);
            }
        };
    }

    static Problem state(String detail) {
        return new Problem(409, 40903, "illegal-state", "Illegal state", detail, false);
    }

    static Problem of(Rejection rejection) {
        return switch (rejection.reason()) {
            case LEADER_NOT_AVAILABLE ->
                    new Problem(404, 40404, "no-leader", "No leader", rejection.message(), true);
            case ILLEGAL_GENERATION,
                    UNKNOWN_MEMBER_ID,
                    FENCED_MEMBER_EPOCH,
                    STALE_MEMBER_EPOCH,
                    INCONSISTENT_GROUP_PROTOCOL,
                    GROUP_MAX_SIZE_REACHED,
                    REBALANCE_IN_PROGRESS ->
                    state(rejection.message());
            default -> Problem.of(rejection);
        };
    }
}

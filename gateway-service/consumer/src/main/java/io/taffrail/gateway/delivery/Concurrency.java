package io.taffrail.gateway.delivery;

import io.taffrail.gateway.delivery.DeliveryPolicy.Request;

/**
 * How many requests a webhook may have in flight. A receiver also processes the requests that time
 * out, and their retries are duplicates. Timeouts are therefore paid for with deliveries before the
 * limit grows again.
 */
final class Concurrency {
    private static final int AT_START = 4;
    private static final int DELIVERIES_PER_TIMEOUT = 50;
    private static final int DELIVERIES_OWED_MAX = 1_000;

    private final int max;
    private final long durationNsMax;
    private final long slowNs;
    private int limit;
    private int slowResponses;
    private int deliveriesOwed;
    private int timeoutsInARow;

    /** The deliveries since one took over half the timeout, up to a limit. */
    private int slowDeliveryAge = DELIVERIES_PER_TIMEOUT;

    Concurrency(int max, long timeoutMs) {
        this.max = max;
        this.durationNsMax = timeoutMs * 1_000_000 * 3 / 4;
        this.slowNs = timeoutMs * 1_000_000 / 2;
        this.limit = Math.min(max, AT_START);
    }

    int limit() {
        return limit;
    }

    void onResponse(Request request, Attempt attempt) {
        if (attempt.outcome() == AttemptOutcome.DELIVERED) {
            timeoutsInARow = 0;
            slowDeliveryAge =
                    attempt.durationNs() > slowNs
                            ? 0
                            : Math.min(DELIVERIES_PER_TIMEOUT, slowDeliveryAge + 1);
            deliveriesOwed = Math.max(0, deliveriesOwed - 1);
        }
        boolean isSafeIfSerial =
                attempt.durationNs() / request.inFlight() * (limit + 1) <= durationNsMax;
        if (isSafeIfSerial
                ? deliveriesOwed <= DELIVERIES_PER_TIMEOUT
                : deliveriesOwed == 0 && ++slowResponses >= limit) {
            limit = Math.min(max, limit + 1);
            slowResponses = 0;
        }
    }

    /** Requests that fail together halve the limit once. */
    void halve(Request request) {
        limit = Math.clamp(request.limit() / 2, 1, limit);
    }

    /**
     * @param wasOvertaken whether a later request was processed
     */
    void onTimeout(Request request, boolean wasOvertaken) {
        // A queue at the receiver also delays the requests that just make it.
        boolean hasHungAlone =
                (wasOvertaken || request.inFlight() == 1)
                        && slowDeliveryAge == DELIVERIES_PER_TIMEOUT;
        if (!hasHungAlone) {
            halve(request);
            // A receiver that works in parallel has occasional timeouts too.
            deliveriesOwed =
                    ++timeoutsInARow > 2
                            ? Math.min(DELIVERIES_OWED_MAX, deliveriesOwed + DELIVERIES_PER_TIMEOUT)
                            : Math.max(deliveriesOwed, DELIVERIES_PER_TIMEOUT);
        }
    }
}

package io.taffrail.gateway.ws;

import java.util.function.IntPredicate;

/**
 * Allocates the numbers that identify subscriptions in binary frames. A number is reused only after
 * all others, so that late frames of an ended subscription are not mistaken for those of a new one.
 */
final class SubscriptionNumbers {

    private static final int COUNT = 1 << 16;

    private int next;

    int next(IntPredicate isUsed) {
        int number = next;
        while (isUsed.test(number)) {
            number = (number + 1) % COUNT;
        }
        next = (number + 1) % COUNT;
        return number;
    }
}

package io.taffrail.kernel.machine;

import java.util.List;

/**
 * The result of applying a rule to a command: the events that change the state, in order, and the
 * response to the request. A rejection is a response without events.
 *
 * @param <E> the type of event
 * @param <R> the type of reply
 */
public record Decision<E, R>(List<E> events, R reply) {

    public Decision {
        events = List.copyOf(events);
    }

    /** A response that changes nothing. */
    public static <E, R> Decision<E, R> unchanged(R reply) {
        return new Decision<>(List.of(), reply);
    }
}

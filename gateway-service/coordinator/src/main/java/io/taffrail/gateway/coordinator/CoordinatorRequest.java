package io.taffrail.gateway.coordinator;

/**
 * A request to a state machine.
 *
 * @param <R> the response type
 */
public interface CoordinatorRequest<R> {}

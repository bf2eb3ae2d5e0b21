package io.taffrail.broker.queue.state;

/**
 * What a fetch wants.
 *
 * @param isStrict whether {@code recordsMax} holds even within a batch
 * @param lockMs negative for the group's setting
 */
public record Demand(String holder, int recordsMax, boolean isStrict, int bytesMax, long lockMs) {}

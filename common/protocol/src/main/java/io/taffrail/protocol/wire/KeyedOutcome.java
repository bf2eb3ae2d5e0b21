package io.taffrail.protocol.wire;

/**
 * The result of a {@link KeyedWrite} whose records are committed.
 *
 * @param isRepeated whether an earlier request with the same key wrote them
 * @param positions the records' positions, in the format in which gateways store them
 */
public record KeyedOutcome(boolean isRepeated, byte[] positions) {}

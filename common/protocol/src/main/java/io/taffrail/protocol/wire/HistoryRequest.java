package io.taffrail.protocol.wire;

/**
 * Requests history entries from a controller. Version 0: the fields of {@link HistoryQuery} in
 * order, as numbers and nullable texts.
 */
public record HistoryRequest(HistoryQuery query) implements FieldMessage {}

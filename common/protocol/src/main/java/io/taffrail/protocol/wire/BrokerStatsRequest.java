package io.taffrail.protocol.wire;

/** Requests {@link BrokerStats}. Version 0: a flag, whether to include the logs. */
public record BrokerStatsRequest(boolean includesLogs) implements FieldMessage {}

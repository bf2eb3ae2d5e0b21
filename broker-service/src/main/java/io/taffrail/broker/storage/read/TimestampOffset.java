package io.taffrail.broker.storage.read;

/** The result of a lookup by timestamp. */
public record TimestampOffset(long offset, long timestamp, int leaderEpoch) {}

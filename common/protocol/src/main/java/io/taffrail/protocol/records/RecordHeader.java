package io.taffrail.protocol.records;

import org.jspecify.annotations.Nullable;

/** A record header: a name and a nullable value. */
public record RecordHeader(String key, byte @Nullable [] value) {}

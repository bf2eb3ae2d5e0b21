package io.taffrail.protocol.wire;

/**
 * Forwards a {@link KeyedWrite} to the gateway that owns its key. Version 0: partition, the two
 * halves of the key's hash, those of the fingerprint, and the content.
 */
public record KeyedWriteRequest(KeyedWrite write) implements FieldMessage {}

package io.taffrail.protocol.wire;

import io.taffrail.protocol.records.KeyHash;

/**
 * Records with an idempotency key, which are written once however often they are sent.
 *
 * @param partition the partition of the idempotency key topic that stores this key
 * @param key a hash of the key, its owner and its scope
 * @param fingerprint a hash of the request, which is the same for a retry
 * @param content the records and their destinations, in the format in which gateways forward them
 */
public record KeyedWrite(int partition, KeyHash key, KeyHash fingerprint, byte[] content) {}

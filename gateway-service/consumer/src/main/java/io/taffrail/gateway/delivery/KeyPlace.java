package io.taffrail.gateway.delivery;

/**
 * What a queue keeps in order: one encoding of a key in one partition. Added partitions and new
 * versions of a key's schema give a target's records another place.
 *
 * @param keyHash the upper half of the hash of the stored key
 */
public record KeyPlace(int partition, long keyHash) {}

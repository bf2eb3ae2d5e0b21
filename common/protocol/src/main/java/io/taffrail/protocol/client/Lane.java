package io.taffrail.protocol.client;

/**
 * Selects one of a client's connections to a node. A node responds in order, and a timeout closes
 * the connection, so the requests of one lane delay and fail each other.
 */
public record Lane(LanePurpose purpose, int index) {}

package io.taffrail.gateway.consume;

/**
 * Limits on the pull consumers of one gateway.
 *
 * @param instancesMax the maximum number of instances
 * @param bytesMax the encoded size of the records in all polls in progress
 * @param idleMs how long an instance is kept without a request
 */
public record PullLimits(int instancesMax, long bytesMax, long idleMs) {}

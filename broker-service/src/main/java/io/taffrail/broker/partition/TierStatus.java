package io.taffrail.broker.partition;

import org.jspecify.annotations.Nullable;

/**
 * The state of a leader's uploads.
 *
 * @param lagBytes the size of the records that are due for upload
 * @param lagMs how long records have been due without any upload succeeding
 * @param problem why an upload, retention or a deletion last failed; null once it has succeeded
 */
public record TierStatus(long lagBytes, long lagMs, @Nullable String problem) {}

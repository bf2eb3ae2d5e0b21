package io.taffrail.protocol.wire;

import org.jspecify.annotations.Nullable;

/**
 * A broker's problems with object storage. Version 0: the fields in order.
 *
 * @param failure why the broker cannot use the store
 * @param rival what shows that a copy of the cluster uses the same objects, with the remedy
 * @param failingPartitions how many of the partitions that it leads have a job that fails
 * @param partitionProblem the error of one of them
 * @param unreadable the error for a missing or corrupt object that a reader has recently met
 */
public record BrokerTieringResponse(
        @Nullable String failure,
        @Nullable String rival,
        int failingPartitions,
        @Nullable String partitionProblem,
        @Nullable String unreadable)
        implements FieldMessage {}

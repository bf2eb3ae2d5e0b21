package io.taffrail.broker.queue;

import java.util.function.BooleanSupplier;

/**
 * The offset before which a queue had finished every record of a partition.
 *
 * @param isCurrent whether no redrive or reset can have moved it back since; call it on the
 *     partition's loop
 */
public record QueueStart(long offset, BooleanSupplier isCurrent) {}

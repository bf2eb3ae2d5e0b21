/**
 * A mirror, as a client of two clusters (docs/formats/mirror.md). {@code PartitionCopies} owns the
 * state of all partitions, and lends it to one worker thread at a time.
 */
@NullMarked
package io.taffrail.copy.mirror;

import org.jspecify.annotations.NullMarked;

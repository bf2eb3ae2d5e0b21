/**
 * The log of one partition: append, truncation, retention, recovery, repair and the replacement of
 * segments. A {@link io.taffrail.broker.storage.log.PartitionLog} belongs to one loop and takes no
 * lock.
 */
@NullMarked
package io.taffrail.broker.storage.log;

import org.jspecify.annotations.NullMarked;

/**
 * The owner of a broker's log directories: it opens, recovers, syncs and deletes the logs of
 * partitions, and watches the disks. A log is changed only on its partition's loop.
 */
@NullMarked
package io.taffrail.broker.logdirs;

import org.jspecify.annotations.NullMarked;

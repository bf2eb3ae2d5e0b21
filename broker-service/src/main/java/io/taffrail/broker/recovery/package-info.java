/**
 * Detects changes to a broker's disks and to the metadata while the broker was stopped: the startup
 * checks, and the replicas that are in doubt. Thread-safe.
 */
@NullMarked
package io.taffrail.broker.recovery;

import org.jspecify.annotations.NullMarked;

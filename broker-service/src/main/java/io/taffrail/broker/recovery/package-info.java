/**
 * What happened to a broker's disks and to the metadata while the broker was stopped: the checks at
 * its start, and which replicas are in doubt. Safe on any thread.
 */
@NullMarked
package io.taffrail.broker.recovery;

import org.jspecify.annotations.NullMarked;

/** Delivers transaction markers to partitions. Owned by the coordinator's loop. */
@NullMarked
package io.taffrail.gateway.coordinator.markers;

import org.jspecify.annotations.NullMarked;

/**
 * The state machine that dispatches each request, timer and log entry of a coordinator partition to
 * its protocol or table. Owned by the partition's loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.machine;

import org.jspecify.annotations.NullMarked;

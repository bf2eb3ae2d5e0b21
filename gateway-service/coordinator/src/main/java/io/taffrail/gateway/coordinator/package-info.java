/**
 * Coordinators: replicated state machines over the partitions of internal topics. This gateway runs
 * those that the controller assigns to it. A state machine is pure; the runtime around it owns the
 * log, the timers and waiting requests. All work of a partition runs on one loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator;

import org.jspecify.annotations.NullMarked;

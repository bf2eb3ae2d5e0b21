/**
 * Consumer groups: one state machine for each partition of {@code __consumer_offsets}. This package
 * has what all groups share; each membership protocol has its own package.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group;

import org.jspecify.annotations.NullMarked;

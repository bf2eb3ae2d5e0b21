/**
 * Partition assignors (KIP-848): pure functions from the subscriptions and the previous assignment
 * to the next one. They do not depend on a group, log or clock.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.assign;

import org.jspecify.annotations.NullMarked;

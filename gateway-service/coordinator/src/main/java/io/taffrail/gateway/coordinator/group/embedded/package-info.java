/**
 * The subscriptions and assignments that classic consumers exchange through the coordinator, as
 * bytes. Values only; any thread may use them.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.embedded;

import org.jspecify.annotations.NullMarked;

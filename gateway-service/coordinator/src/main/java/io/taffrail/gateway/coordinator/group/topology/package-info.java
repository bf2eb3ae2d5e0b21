/**
 * The topology of a streams group, its internal topics and the placement of its tasks. Only this
 * package calls the code of Kafka's coordinator, so that an application gets the same topics and
 * assignments as there. Its values are immutable.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.topology;

import org.jspecify.annotations.NullMarked;

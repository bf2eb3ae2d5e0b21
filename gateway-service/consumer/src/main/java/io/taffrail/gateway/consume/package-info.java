/**
 * Members of consumer groups that are not Kafka clients: sockets, event streams and REST consumers.
 * The coordinator treats them like any other member, so they share a topic's partitions with the
 * Kafka clients of their group.
 */
@NullMarked
package io.taffrail.gateway.consume;

import org.jspecify.annotations.NullMarked;

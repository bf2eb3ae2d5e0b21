/**
 * The KIP-848 protocol: the coordinator assigns partitions, and each member reconciles at its own
 * pace. A heartbeat bumps the group epoch if subscriptions or topics have changed, computes the
 * target assignment for that epoch, and moves its member towards the target. Each step is a log
 * entry, and only {@link io.taffrail.gateway.coordinator.group.consumer.ConsumerGroupReplay}
 * changes a group.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.consumer;

import org.jspecify.annotations.NullMarked;

/**
 * Streams groups (KIP-1071): the coordinator assigns the tasks of a Kafka Streams application.
 * Epochs, commits and reconciliation follow the rules of consumer groups. Owned by the coordinator
 * partition's loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.streams;

import org.jspecify.annotations.NullMarked;

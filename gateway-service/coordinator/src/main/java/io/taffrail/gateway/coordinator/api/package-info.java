/**
 * The Kafka protocol layer of the coordinators: a handler for each API, and the schemas of the log
 * records.
 */
@NullMarked
package io.taffrail.gateway.coordinator.api;

import org.jspecify.annotations.NullMarked;

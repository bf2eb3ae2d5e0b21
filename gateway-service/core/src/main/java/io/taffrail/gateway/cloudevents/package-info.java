/**
 * Converts CloudEvents 1.0.2 to records and back, by the specification's bindings for HTTP and
 * Kafka and its JSON format. Pure: without threads or I/O.
 */
@NullMarked
package io.taffrail.gateway.cloudevents;

import org.jspecify.annotations.NullMarked;

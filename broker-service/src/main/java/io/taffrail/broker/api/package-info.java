/**
 * The broker's Kafka API handlers, one file per API, each documented with its versions and KIPs.
 * Handlers run on the connection's event loop and read immutable views.
 */
@NullMarked
package io.taffrail.broker.api;

import org.jspecify.annotations.NullMarked;

/**
 * Implements the gateway's cluster interfaces with Kafka requests to partition leaders and the
 * controller. Stateless except for its connections. Responses are delivered on a connection's event
 * loop.
 */
@NullMarked
package io.taffrail.gateway.clusterclient.kafka;

import org.jspecify.annotations.NullMarked;

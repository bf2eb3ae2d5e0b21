/**
 * The gateway's listener for Kafka clients: either its own, or its handlers on the listener of a
 * broker in the same process. Clients see a gateway in the node list, and may request metadata from
 * it like from any node.
 */
@NullMarked
package io.taffrail.gateway.api;

import org.jspecify.annotations.NullMarked;

/** Connections to other nodes, over the same Kafka protocol that clients use. */
@NullMarked
package io.taffrail.protocol.client;

import org.jspecify.annotations.NullMarked;

/**
 * The gateway's client interfaces for partitions, the controller and the cluster metadata, and
 * their Kafka protocol implementation. Any thread may call them. Futures complete on the
 * connection's thread, which must not be blocked.
 */
@NullMarked
package io.taffrail.gateway.clusterclient;

import org.jspecify.annotations.NullMarked;

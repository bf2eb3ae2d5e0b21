/**
 * Protocol versions that Kafka removed in 4.0 (KIP-896) but that clients still use. Each request is
 * translated to the oldest current version, so the handlers are unaware of them. Runs on the
 * connection's event loop.
 */
@NullMarked
package io.taffrail.protocol.legacy;

import org.jspecify.annotations.NullMarked;

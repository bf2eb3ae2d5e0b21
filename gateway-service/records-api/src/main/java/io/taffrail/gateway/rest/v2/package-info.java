/**
 * The REST proxy v2 API, as implemented by Confluent, Strimzi, Redpanda and Karapace. Its consumers
 * are in {@code consume}. Each request runs on a virtual thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.v2;

import org.jspecify.annotations.NullMarked;

/**
 * The HTTP API for consumers of version 2 of the REST proxies (Confluent's, Strimzi's, Redpanda's
 * and Karapace's). The consumers themselves are in {@code consume}. Each request runs on a virtual
 * thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.v2;

import org.jspecify.annotations.NullMarked;

/**
 * Version 2 of the REST proxies (Confluent's, Strimzi's, Redpanda's and Karapace's). Its consumers
 * are in {@code consume}. Each request runs on a virtual thread, which may block.
 */
@NullMarked
package io.taffrail.gateway.rest.v2;

import org.jspecify.annotations.NullMarked;

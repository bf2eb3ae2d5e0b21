/**
 * The REST API that serializers use: that of Confluent's registry, including its error codes and
 * messages. Each request runs on a virtual thread.
 */
@NullMarked
package io.taffrail.gateway.registry.rest;

import org.jspecify.annotations.NullMarked;

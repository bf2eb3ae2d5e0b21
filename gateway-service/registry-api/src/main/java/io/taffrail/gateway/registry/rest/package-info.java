/**
 * The API that serializers speak: that of Confluent's registry, with its numbers and words. One
 * virtual thread serves a request.
 */
@NullMarked
package io.taffrail.gateway.registry.rest;

import org.jspecify.annotations.NullMarked;

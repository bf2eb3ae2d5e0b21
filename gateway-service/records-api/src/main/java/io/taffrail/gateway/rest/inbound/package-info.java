/**
 * The HTTP API of inbound endpoints: their deliveries and their administration. Runs on request
 * threads.
 */
@NullMarked
package io.taffrail.gateway.rest.inbound;

import org.jspecify.annotations.NullMarked;

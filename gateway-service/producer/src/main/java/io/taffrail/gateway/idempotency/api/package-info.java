/**
 * The API through which other gateways forward writes with an idempotency key. Runs on the
 * listener's event loops.
 */
@NullMarked
package io.taffrail.gateway.idempotency.api;

import org.jspecify.annotations.NullMarked;

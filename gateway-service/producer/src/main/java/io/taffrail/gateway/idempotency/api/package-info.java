/** How other gateways send writes with an idempotency key here. On the listener's event loops. */
@NullMarked
package io.taffrail.gateway.idempotency.api;

import org.jspecify.annotations.NullMarked;

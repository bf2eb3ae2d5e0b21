/**
 * Requests with an idempotency key, whose records are written exactly once. Each partition of
 * {@link io.taffrail.kernel.metadata.IdempotencyTopic} is owned by one gateway, which writes the
 * records and the key in one transaction. All state is owned by the transaction loop.
 */
@NullMarked
package io.taffrail.gateway.idempotency;

import org.jspecify.annotations.NullMarked;

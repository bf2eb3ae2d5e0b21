/**
 * Requests with an idempotency key, whose records are written exactly once. Each partition of
 * {@link io.taffrail.kernel.metadata.IdempotencyTopic} is owned by one gateway, which claims a key
 * before it writes the records, or writes both in one transaction. All state is owned by the
 * transaction loop.
 */
@NullMarked
package io.taffrail.gateway.idempotency;

import org.jspecify.annotations.NullMarked;

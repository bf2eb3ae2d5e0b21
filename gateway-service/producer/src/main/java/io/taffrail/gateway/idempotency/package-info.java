/**
 * Requests with an idempotency key, whose records are written once. Each partition of {@link
 * io.taffrail.kernel.metadata.IdempotencyTopic} belongs to one gateway, which writes the records
 * and the key in one transaction. All of it lives on the loop of transactions.
 */
@NullMarked
package io.taffrail.gateway.idempotency;

import org.jspecify.annotations.NullMarked;

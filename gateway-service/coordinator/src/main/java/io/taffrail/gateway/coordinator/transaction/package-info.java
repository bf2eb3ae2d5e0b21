/**
 * Transactions (KIP-98, KIP-360, KIP-890): the producer of each transactional id, the partitions of
 * its open transaction, and the outcome. Pure; owned by the coordinator partition's loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator.transaction;

import org.jspecify.annotations.NullMarked;

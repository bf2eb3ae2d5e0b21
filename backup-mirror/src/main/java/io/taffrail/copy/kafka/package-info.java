/**
 * The requests that a backup, restore or mirror sends to a cluster, with their routing and retries.
 * Thread-safe.
 */
@NullMarked
package io.taffrail.copy.kafka;

import org.jspecify.annotations.NullMarked;

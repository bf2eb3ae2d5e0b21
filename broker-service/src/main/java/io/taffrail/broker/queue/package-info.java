/**
 * Runs share groups at partition leaders and stores their state. A queue and a state table each
 * belong to their partition's loop.
 */
@NullMarked
package io.taffrail.broker.queue;

import org.jspecify.annotations.NullMarked;

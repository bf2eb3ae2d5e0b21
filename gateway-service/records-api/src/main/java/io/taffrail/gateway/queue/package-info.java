/**
 * What HTTP and WebSocket workers of a queue have in common: permissions, quotas, memory and JSON.
 * Each worker receives on the virtual thread of its request or subscription.
 */
@NullMarked
package io.taffrail.gateway.queue;

import org.jspecify.annotations.NullMarked;

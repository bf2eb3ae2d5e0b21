/**
 * Code shared by the HTTP and WebSocket workers of a queue: permissions, quotas, memory and JSON.
 * Each worker receives on the virtual thread of its request or subscription.
 */
@NullMarked
package io.taffrail.gateway.queue;

import org.jspecify.annotations.NullMarked;

/**
 * The HTTP API for queues and their workers. Each request runs on a virtual thread, which may
 * block.
 */
@NullMarked
package io.taffrail.gateway.rest.queue;

import org.jspecify.annotations.NullMarked;

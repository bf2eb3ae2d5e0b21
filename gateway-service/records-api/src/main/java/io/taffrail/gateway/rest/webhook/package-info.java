/** The HTTP API that manages webhooks. Each request runs on a virtual thread, which may block. */
@NullMarked
package io.taffrail.gateway.rest.webhook;

import org.jspecify.annotations.NullMarked;

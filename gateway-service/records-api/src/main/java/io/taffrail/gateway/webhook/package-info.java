/**
 * Delivers the records of webhooks. Each webhook that this gateway owns has one virtual thread for
 * its state, and one for each request in flight.
 */
@NullMarked
package io.taffrail.gateway.webhook;

import org.jspecify.annotations.NullMarked;

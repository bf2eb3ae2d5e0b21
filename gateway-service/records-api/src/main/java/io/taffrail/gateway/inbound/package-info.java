/** The rules of inbound endpoints: senders, signatures and recent results. No I/O. Thread-safe. */
@NullMarked
package io.taffrail.gateway.inbound;

import org.jspecify.annotations.NullMarked;

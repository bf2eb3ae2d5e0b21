/**
 * Creates the certificates of `taffrail secure` and of nodes that join, and holds the trust of
 * outgoing connections. Owned by the calling thread.
 */
@NullMarked
package io.taffrail.certificate;

import org.jspecify.annotations.NullMarked;

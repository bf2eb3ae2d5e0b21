/**
 * Creates the certificates of `taffrail secure` and of nodes that join. Owned by the calling
 * thread.
 */
@NullMarked
package io.taffrail.certificate;

import org.jspecify.annotations.NullMarked;

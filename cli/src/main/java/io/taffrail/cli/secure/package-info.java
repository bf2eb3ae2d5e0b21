/** {@code taffrail secure}: generates certificates and an initial administrator for a node. */
@NullMarked
package io.taffrail.cli.secure;

import org.jspecify.annotations.NullMarked;

/** A node's memory budget and its pools. Any thread may reserve and release. */
@NullMarked
package io.taffrail.kernel.memory;

import org.jspecify.annotations.NullMarked;

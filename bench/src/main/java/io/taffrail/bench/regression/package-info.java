/** Compares two builds side by side, for {@code bench/regression}. One thread runs all rounds. */
@NullMarked
package io.taffrail.bench.regression;

import org.jspecify.annotations.NullMarked;

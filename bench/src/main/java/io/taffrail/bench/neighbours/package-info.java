/** A live topic beside other work on the same server. */
@NullMarked
package io.taffrail.bench.neighbours;

import org.jspecify.annotations.NullMarked;

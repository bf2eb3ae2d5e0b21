/** The clients of {@code bench/lost-node}. */
@NullMarked
package io.taffrail.bench.outage;

import org.jspecify.annotations.NullMarked;

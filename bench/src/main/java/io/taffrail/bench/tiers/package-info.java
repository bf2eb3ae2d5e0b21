/** The programs of {@code bench/tiered}. Each runs on its main thread. */
@NullMarked
package io.taffrail.bench.tiers;

import org.jspecify.annotations.NullMarked;

/** Measures a server alone, by replaying encoded requests from another core. One thread. */
@NullMarked
package io.taffrail.bench.capacity;

import org.jspecify.annotations.NullMarked;

/**
 * Measures a server in isolation, by replaying encoded requests from another core. Single-threaded.
 */
@NullMarked
package io.taffrail.bench.capacity;

import org.jspecify.annotations.NullMarked;

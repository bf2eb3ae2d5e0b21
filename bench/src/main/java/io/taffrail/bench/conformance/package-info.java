/** Compares transactions and offsets with Kafka on generated requests; one thread per sequence. */
@NullMarked
package io.taffrail.bench.conformance;

import org.jspecify.annotations.NullMarked;

/** Consumer group benchmarks over the Kafka protocol. */
@NullMarked
package io.taffrail.bench.groups;

import org.jspecify.annotations.NullMarked;

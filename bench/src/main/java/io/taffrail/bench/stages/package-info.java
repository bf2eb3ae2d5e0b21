/** The latency breakdown of a single request within a node. */
@NullMarked
package io.taffrail.bench.stages;

import org.jspecify.annotations.NullMarked;

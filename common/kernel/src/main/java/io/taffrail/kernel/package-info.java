/** Shared domain types and abstractions. Imports no Spring, Netty, Ratis or Kafka class. */
@NullMarked
package io.taffrail.kernel;

import org.jspecify.annotations.NullMarked;

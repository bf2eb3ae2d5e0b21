/** The trace context that passes through records. Immutable. */
@NullMarked
package io.taffrail.gateway.trace;

import org.jspecify.annotations.NullMarked;

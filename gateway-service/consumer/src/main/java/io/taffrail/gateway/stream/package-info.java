/**
 * Streaming reads: one shared fetch per partition feeds every subscriber from a bounded ring of
 * chunks, whose records are encoded once per format. Each subscription runs on its own virtual
 * thread, which may block on its own receiver but never on another's.
 */
@NullMarked
package io.taffrail.gateway.stream;

import org.jspecify.annotations.NullMarked;

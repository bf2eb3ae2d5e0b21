/** Chooses the logs to compact, and compacts them on its own threads. */
@NullMarked
package io.taffrail.broker.compactor;

import org.jspecify.annotations.NullMarked;

/**
 * A segment file, its indexes, and scans over its batches. The loop that owns the log writes; any
 * thread reads.
 */
@NullMarked
package io.taffrail.broker.storage.segment;

import org.jspecify.annotations.NullMarked;

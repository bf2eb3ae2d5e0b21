/**
 * Compaction keeps the last record of each key: what is dirty, what stays, and the segments that
 * replace the old ones. Each compaction belongs to the thread that runs it.
 */
@NullMarked
package io.taffrail.broker.storage.compact;

import org.jspecify.annotations.NullMarked;

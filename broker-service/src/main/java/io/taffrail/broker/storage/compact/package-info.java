/**
 * Log compaction, which retains the last record of each key: selecting the dirty part, filtering
 * records and writing the replacement segments. Each compaction is confined to the thread that runs
 * it.
 */
@NullMarked
package io.taffrail.broker.storage.compact;

import org.jspecify.annotations.NullMarked;

/**
 * Compacted topics as tables: which record of each key is the latest. A table is read from the log
 * when it is first requested, follows the log, and is closed when it is idle. Only {@code
 * Tables.open} blocks, so the simulation can run everything else.
 */
@NullMarked
package io.taffrail.gateway.table;

import org.jspecify.annotations.NullMarked;

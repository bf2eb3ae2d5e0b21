/**
 * Compacted topics as tables: which record of each key is the latest. A table is read from the log
 * when it is first asked for, follows the log by a subscription of its own, and goes when it is not
 * used. The thread of that subscription writes it, and any thread asks.
 */
@NullMarked
package io.taffrail.gateway.table;

import org.jspecify.annotations.NullMarked;

/**
 * The sequences and open transactions of the producers of one log, and their snapshot files. The
 * loop that owns the log owns them.
 */
@NullMarked
package io.taffrail.broker.storage.producer;

import org.jspecify.annotations.NullMarked;

/**
 * Runs an engine in its own process, so that a crash of its native library affects no other
 * process. The two processes communicate over the engine's standard input and output, one statement
 * at a time. A process is used by one thread, but any thread may kill it.
 */
@NullMarked
package io.taffrail.sql.process;

import org.jspecify.annotations.NullMarked;

/**
 * The file system interface of the log engine. It is small enough that a simulated disk can lose,
 * tear, reject and misreport writes in every way that a real one does. Implementations are
 * thread-safe; a file's owner controls who writes to it.
 */
@NullMarked
package io.taffrail.kernel.disk;

import org.jspecify.annotations.NullMarked;

/**
 * The immutable view of a log, and reads and searches by offset, time and key. Any thread may use
 * them.
 */
@NullMarked
package io.taffrail.broker.storage.read;

import org.jspecify.annotations.NullMarked;

/**
 * Byte-level JSON for high record rates: a scanner that finds the boundaries of values, and a
 * writer into a growing array. Nothing here owns a thread.
 */
@NullMarked
package io.taffrail.gateway.json;

import org.jspecify.annotations.NullMarked;

/**
 * The status that a mirror reports for each topic, and the lag that follows from it. Immutable
 * values, usable on any thread.
 */
@NullMarked
package io.taffrail.kernel.mirror;

import org.jspecify.annotations.NullMarked;

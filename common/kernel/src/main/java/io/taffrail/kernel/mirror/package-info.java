/**
 * What mirrors report, and the lag and the completeness that follow from it. Immutable values,
 * usable on any thread.
 */
@NullMarked
package io.taffrail.kernel.mirror;

import org.jspecify.annotations.NullMarked;

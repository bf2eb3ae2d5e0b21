/** What every part of a copy shares: time, limits, threads, progress and failures. */
@NullMarked
package io.taffrail.copy.run;

import org.jspecify.annotations.NullMarked;

/** What every part of a backup or restore shares: time, limits, threads, progress and failures. */
@NullMarked
package io.taffrail.backup.run;

import org.jspecify.annotations.NullMarked;

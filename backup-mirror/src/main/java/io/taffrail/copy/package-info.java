/** What backups and mirrors share: how batches, settings and schema ids are copied. No I/O. */
@NullMarked
package io.taffrail.copy;

import org.jspecify.annotations.NullMarked;

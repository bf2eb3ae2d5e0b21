/** The targets of backups: a directory or an S3 bucket. Thread-safe. */
@NullMarked
package io.taffrail.backup.store;

import org.jspecify.annotations.NullMarked;

/**
 * Backups and restores, as a client of the cluster (docs/formats/backup.md). The calls block. Each
 * partition is copied by one worker thread.
 */
@NullMarked
package io.taffrail.copy.backup;

import org.jspecify.annotations.NullMarked;

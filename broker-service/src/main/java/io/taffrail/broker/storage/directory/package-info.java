/**
 * A log directory: its identity, its checkpoints, the logs in it and their group commit. All loops
 * share a directory.
 */
@NullMarked
package io.taffrail.broker.storage.directory;

import org.jspecify.annotations.NullMarked;

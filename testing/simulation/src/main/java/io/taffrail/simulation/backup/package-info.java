/**
 * Backups and restores of a simulated cluster, with a faulty object store. One thread runs at a
 * time.
 */
@NullMarked
package io.taffrail.simulation.backup;

import org.jspecify.annotations.NullMarked;

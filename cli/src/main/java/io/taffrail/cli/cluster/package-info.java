/**
 * A cluster on one machine with one process per node, for experiments and tests in which nodes fail
 * and restart.
 */
@NullMarked
package io.taffrail.cli.cluster;

import org.jspecify.annotations.NullMarked;

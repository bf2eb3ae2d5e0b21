/**
 * Failures as values: rejections (caused by the caller or the cluster's state), violated invariants
 * (bugs), and the reasons why a node stops.
 */
@NullMarked
package io.taffrail.kernel.fault;

import org.jspecify.annotations.NullMarked;

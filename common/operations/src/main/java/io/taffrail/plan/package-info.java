/**
 * Positions, times, the masking of connector secrets and the plans of destructive operations,
 * shared by the command line and the gateway. Pure: any thread may use it, and the cluster is read
 * through {@link io.taffrail.plan.ClusterView}.
 */
@NullMarked
package io.taffrail.plan;

import org.jspecify.annotations.NullMarked;

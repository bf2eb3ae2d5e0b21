/**
 * Tiered storage in the simulated cluster: a faulty object store, and a model of what clients must
 * read from both tiers. Everything runs on the thread of the simulation.
 */
@NullMarked
package io.taffrail.simulation.tier;

import org.jspecify.annotations.NullMarked;

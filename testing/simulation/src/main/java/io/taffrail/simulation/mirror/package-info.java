/** Mirrors and promotions between two simulated clusters. One thread runs at a time. */
@NullMarked
package io.taffrail.simulation.mirror;

import org.jspecify.annotations.NullMarked;

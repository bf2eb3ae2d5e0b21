/**
 * An operator in the simulated cluster: administration and mistakes with log directories, checked
 * against a model of what clients must see. Everything runs on the thread of the simulation.
 */
@NullMarked
package io.taffrail.simulation.operator;

import org.jspecify.annotations.NullMarked;

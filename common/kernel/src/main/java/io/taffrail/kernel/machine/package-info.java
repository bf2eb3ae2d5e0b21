/**
 * Separates decisions from state changes: rules read a state and return a {@link
 * io.taffrail.kernel.machine.Decision}, and only applying its events changes the state. Contains
 * only immutable values.
 */
@NullMarked
package io.taffrail.kernel.machine;

import org.jspecify.annotations.NullMarked;

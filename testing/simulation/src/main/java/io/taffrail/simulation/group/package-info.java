/**
 * Simulates group coordinators in virtual time: the production runtime and state machines over a
 * log that fences by leader epoch, with members that read and commit while the coordinator moves.
 * It is single-threaded, and the seed determines all random choices.
 */
@NullMarked
package io.taffrail.simulation.group;

import org.jspecify.annotations.NullMarked;

/**
 * Simulates several nodes on one thread in virtual time. A seed determines what happens next and
 * the order of simultaneous events.
 */
@NullMarked
package io.taffrail.simulation.cluster;

import org.jspecify.annotations.NullMarked;

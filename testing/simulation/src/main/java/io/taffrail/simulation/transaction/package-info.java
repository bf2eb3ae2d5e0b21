/**
 * Simulates transactions with the production coordinators on gateways and the production partitions
 * on brokers.
 */
@NullMarked
package io.taffrail.simulation.transaction;

import org.jspecify.annotations.NullMarked;

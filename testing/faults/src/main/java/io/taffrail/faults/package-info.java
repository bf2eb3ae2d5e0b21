/**
 * Injects faults into a cluster of real processes under a recorded load, reverts them, and checks
 * the clients' history. The checker is pure. Every client has its own thread and only adds to the
 * {@link io.taffrail.faults.ClientHistory}. The servers are accessed only through their protocols
 * and processes.
 */
@NullMarked
package io.taffrail.faults;

import org.jspecify.annotations.NullMarked;

/** The gateway's write paths and read cursor on a simulated cluster. One thread, virtual time. */
@NullMarked
package io.taffrail.simulation.gateway;

import org.jspecify.annotations.NullMarked;

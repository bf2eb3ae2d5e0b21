/**
 * Time series in ring buffers of fixed length. Pure, with the time as a parameter. One thread
 * writes, and readers copy the points under a lock.
 */
@NullMarked
package io.taffrail.gateway.dashboard.series;

import org.jspecify.annotations.NullMarked;

/**
 * The state machine of one share group in one partition. It has no threads, clock, log or network;
 * its partition's loop owns it.
 */
@NullMarked
package io.taffrail.broker.queue.state;

import org.jspecify.annotations.NullMarked;

/**
 * Plans replica moves, and reads the state of a rebalance and of the joined nodes. Pure functions,
 * usable on any thread.
 */
@NullMarked
package io.taffrail.kernel.balance;

import org.jspecify.annotations.NullMarked;

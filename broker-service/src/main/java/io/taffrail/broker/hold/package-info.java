/**
 * Retention that waits for the groups in {@code retention.groups}. A check runs on a worker thread,
 * and reads and changes each log on the loop of its partition.
 */
@NullMarked
package io.taffrail.broker.hold;

import org.jspecify.annotations.NullMarked;

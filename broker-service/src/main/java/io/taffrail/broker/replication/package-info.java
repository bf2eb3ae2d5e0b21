/**
 * The replication rules, without I/O: ISR membership and the high watermark. Each object is
 * confined to its partition's loop.
 */
@NullMarked
package io.taffrail.broker.replication;

import org.jspecify.annotations.NullMarked;

/**
 * Measures consumer group lag, in records and in time: for requests about one group, for metrics,
 * and for clients that watch groups. Any thread may call; nothing here blocks.
 */
@NullMarked
package io.taffrail.gateway.lag;

import org.jspecify.annotations.NullMarked;

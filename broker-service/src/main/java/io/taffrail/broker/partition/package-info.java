/**
 * A partition on a broker: its log, its role and its pending requests. Owned by the partition's
 * loop; any thread may read the published view.
 */
@NullMarked
package io.taffrail.broker.partition;

import org.jspecify.annotations.NullMarked;

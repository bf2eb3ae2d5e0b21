/**
 * The endpoints of {@code bench/webhooks} and {@code bench/targets}, each on one thread, and the
 * load of the latter.
 */
@NullMarked
package io.taffrail.bench.webhooks;

import org.jspecify.annotations.NullMarked;

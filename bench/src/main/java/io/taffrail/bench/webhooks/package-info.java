/** The endpoint of {@code bench/webhooks}. It has one thread. */
@NullMarked
package io.taffrail.bench.webhooks;

import org.jspecify.annotations.NullMarked;

/** The Kafka and private APIs of share groups on a broker. Handlers run on event loops. */
@NullMarked
package io.taffrail.broker.queue.api;

import org.jspecify.annotations.NullMarked;

/** The broker's Kafka and Taffrail APIs for share groups. Handlers run on event loops. */
@NullMarked
package io.taffrail.broker.queue.api;

import org.jspecify.annotations.NullMarked;

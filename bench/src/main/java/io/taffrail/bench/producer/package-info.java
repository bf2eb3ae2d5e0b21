/**
 * Kafka's producer and consumer with their defaults, in one warm process, against several servers
 * in turns. The main thread sends; each consumer has its own thread.
 */
@NullMarked
package io.taffrail.bench.producer;

import org.jspecify.annotations.NullMarked;

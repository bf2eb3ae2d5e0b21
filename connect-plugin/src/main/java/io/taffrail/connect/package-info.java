/**
 * The classes that a Kafka Connect worker loads by name. A converter or transform belongs to the
 * thread of its task.
 */
@NullMarked
package io.taffrail.connect;

import org.jspecify.annotations.NullMarked;

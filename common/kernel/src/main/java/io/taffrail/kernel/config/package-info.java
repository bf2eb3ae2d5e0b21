/**
 * The catalogue of topic and broker settings, with Kafka's names, types, defaults and limits, and
 * the precedence of their sources. Immutable and thread-safe.
 */
@NullMarked
package io.taffrail.kernel.config;

import org.jspecify.annotations.NullMarked;

/**
 * Validates records against the schemas in the schema registry's topic. One loop reads that topic
 * while a local topic requires schemas; the partition loops use the state that it has read.
 */
@NullMarked
package io.taffrail.broker.schema;

import org.jspecify.annotations.NullMarked;

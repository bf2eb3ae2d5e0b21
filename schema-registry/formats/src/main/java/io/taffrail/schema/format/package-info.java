/**
 * Parses and compares Avro, JSON and Protobuf schemas, and converts their records to and from JSON.
 * Parsed schemas are immutable and thread-safe.
 */
@NullMarked
package io.taffrail.schema.format;

import org.jspecify.annotations.NullMarked;

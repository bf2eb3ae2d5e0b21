/**
 * Topic definition files: reads and writes them, and computes the changes of an import.
 * Deterministic, without I/O.
 */
@NullMarked
package io.taffrail.gateway.definition;

import org.jspecify.annotations.NullMarked;

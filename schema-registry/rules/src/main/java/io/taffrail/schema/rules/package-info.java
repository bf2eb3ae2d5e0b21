/**
 * The registry's rules: pure functions of the registry state and a request. Error codes and
 * messages match those of Confluent's registry.
 */
@NullMarked
package io.taffrail.schema.rules;

import org.jspecify.annotations.NullMarked;

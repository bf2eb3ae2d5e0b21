/**
 * What the registry decides: pure functions of what is registered and of a request. The numbers and
 * the words of refusals are those that clients of Confluent's registry know.
 */
@NullMarked
package io.taffrail.schema.rules;

import org.jspecify.annotations.NullMarked;

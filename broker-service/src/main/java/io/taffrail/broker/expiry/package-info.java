/**
 * Remembers what retention has deleted, so that gateways can report the groups that had not
 * finished it. Thread-safe.
 */
@NullMarked
package io.taffrail.broker.expiry;

import org.jspecify.annotations.NullMarked;

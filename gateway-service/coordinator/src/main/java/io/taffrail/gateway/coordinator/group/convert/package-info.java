/**
 * Converts a group between protocols while it has members (KIP-848, Online migration): decides
 * which groups may convert, and writes their entries for the other protocol. Owned by the
 * coordinator partition's loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.convert;

import org.jspecify.annotations.NullMarked;

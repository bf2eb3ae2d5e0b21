/**
 * Share groups (KIP-932): their members and topics. Partition leaders keep the progress. Owned by
 * the coordinator's loop.
 */
@NullMarked
package io.taffrail.gateway.coordinator.group.share;

import org.jspecify.annotations.NullMarked;

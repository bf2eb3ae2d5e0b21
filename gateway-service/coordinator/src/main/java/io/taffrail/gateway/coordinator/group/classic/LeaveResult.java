package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.kernel.fault.Rejection;
import org.jspecify.annotations.Nullable;

/**
 * The result for one leaving member.
 *
 * @param error UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID, or null if it has left
 */
public record LeaveResult(LeavingMember leaver, @Nullable Rejection error) {}

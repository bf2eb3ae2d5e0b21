package io.taffrail.gateway.coordinator.group.classic;

import io.taffrail.kernel.fault.Rejected;
import org.jspecify.annotations.Nullable;

/**
 * The result for one leaving member.
 * @param refused UNKNOWN_MEMBER_ID or FENCED_INSTANCE_ID, or null if it has left
 */
public record LeaveResult(LeavingMember leaver, @Nullable Rejected refused) {}

package io.taffrail.gateway.coordinator.group.consumer;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;

/** Errors that more than one rule returns. */
final class ConsumerGroupErrors {

    private ConsumerGroupErrors() {}

    static Rejection unknownGroup(String groupId) {
        return new Rejection(
                ErrorCode.GROUP_ID_NOT_FOUND, "Consumer group " + groupId + " not found.");
    }

    static Rejection otherProtocol(String groupId) {
        return new Rejection(
                ErrorCode.GROUP_ID_NOT_FOUND, "Group " + groupId + " is not a consumer group.");
    }

    static Rejection notClassic(String memberId) {
        return new Rejection(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "Member " + memberId + " does not use the classic protocol.");
    }

    static Rejection unknownMember(String groupId, String memberId) {
        return new Rejection(
                ErrorCode.UNKNOWN_MEMBER_ID,
                "Member " + memberId + " is not a member of group " + groupId + ".");
    }

    static Rejection unknownInstance(String instanceId) {
        return new Rejection(
                ErrorCode.UNKNOWN_MEMBER_ID, "Instance id " + instanceId + " is unknown.");
    }

    static Rejection fencedInstance(String memberId, String instanceId, String ownerId) {
        return new Rejection(
                ErrorCode.FENCED_INSTANCE_ID,
                "Static member "
                        + memberId
                        + " with instance id "
                        + instanceId
                        + " was fenced by member "
                        + ownerId
                        + ".");
    }

    static Rejection invalid(String message) {
        return new Rejection(ErrorCode.INVALID_REQUEST, message);
    }
}

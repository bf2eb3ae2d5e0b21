package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Leave;
import io.taffrail.gateway.coordinator.group.classic.LeaveResult;
import io.taffrail.gateway.coordinator.group.classic.LeavingMember;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.message.LeaveGroupResponseData.MemberResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * LeaveGroup 0–5. Version 3 can remove many members, and static members by instance id alone
 * (KIP-345). Version 5 adds a reason (KIP-800).
 */
final class LeaveGroupHandler implements ApiHandler {

    private static final short WITH_MANY = 3;

    private final GroupRequestRouter coordinator;

    LeaveGroupHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.LEAVE_GROUP, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(LeaveGroupRequestData.class);
        boolean namesMany = exchange.version() >= WITH_MANY;
        List<LeavingMember> leavers =
                namesMany
                        ? request.members().stream()
                                .map(each ->
                                        new LeavingMember(
                                                each.memberId(),
                                                each.groupInstanceId(),
                                                each.reason()))
                                .toList()
                        : List.of(new LeavingMember(request.memberId(), null, null));
        coordinator
                .route(new Leave(request.groupId(), leavers))
                .thenAccept(response ->
                        exchange.respond(
                                switch (response) {
                                    case CallResult.Success<List<LeaveResult>> given ->
                                            namesMany
                                                    ? ofMany(given.value())
                                                    : ofOne(given.value().getFirst());
                                    case CallResult.Failure<List<LeaveResult>> rejected ->
                                            new LeaveGroupResponseData()
                                                    .setErrorCode(
                                                            ErrorTable.code(
                                                                    rejected.rejected().reason()));
                                }));
    }

    private static LeaveGroupResponseData ofMany(List<LeaveResult> outcomes) {
        return new LeaveGroupResponseData()
                .setMembers(
                        outcomes.stream()
                                .map(left ->
                                        new MemberResponse()
                                                .setMemberId(left.leaver().memberId())
                                                .setGroupInstanceId(left.leaver().instanceId())
                                                .setErrorCode(code(left)))
                                .toList());
    }

    private static LeaveGroupResponseData ofOne(LeaveResult left) {
        return new LeaveGroupResponseData().setErrorCode(code(left));
    }

    private static short code(LeaveResult left) {
        return left.error() == null ? Errors.NONE.code() : ErrorTable.code(left.error().reason());
    }
}

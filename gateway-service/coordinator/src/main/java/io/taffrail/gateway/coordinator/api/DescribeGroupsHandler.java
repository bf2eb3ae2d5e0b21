package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Describe;
import io.taffrail.gateway.coordinator.group.classic.GroupDescription;
import io.taffrail.gateway.coordinator.group.classic.GroupDescription.Described;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.access.AuthorizedOperations;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroup;
import org.apache.kafka.common.message.DescribeGroupsResponseData.DescribedGroupMember;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * DescribeGroups 0–6. Version 3 adds authorized operations (KIP-430), 4 static members (KIP-345),
 * and 6 an error for an unknown group (KIP-1043), which earlier versions report as Dead. Groups
 * that use other protocols count as unknown.
 */
final class DescribeGroupsHandler implements ApiHandler {

    private static final short WITH_NOT_FOUND = 6;
    private static final String DEAD = "Dead";

    private final GroupRequestRouter coordinator;

    DescribeGroupsHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DESCRIBE_GROUPS, 0, 6);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DescribeGroupsRequestData.class);
        List<CompletableFuture<DescribedGroup>> described =
                request.groups().stream()
                        .map(id ->
                                describe(
                                        id,
                                        exchange.version(),
                                        request.includeAuthorizedOperations()
                                                ? exchange.access()
                                                : null))
                        .toList();
        CompletableFuture.allOf(described.toArray(CompletableFuture<?>[]::new))
                .thenRun(() ->
                        exchange.respond(
                                new DescribeGroupsResponseData()
                                        .setGroups(
                                                described.stream()
                                                        .map(CompletableFuture::join)
                                                        .toList())));
    }

    /**
     * @param access the client's permissions if it requested the authorized operations, or else
     *     null
     */
    private CompletableFuture<DescribedGroup> describe(
            String groupId, short version, @Nullable Access access) {
        return coordinator
                .route(new Describe(groupId))
                .thenApply(response ->
                        switch (response) {
                            case CallResult.Success<GroupDescription> given ->
                                    describe(given.value());
                            case CallResult.Failure<GroupDescription> rejected ->
                                    errorResult(rejected.rejected(), version);
                        })
                .thenApply(group ->
                        access != null && group.errorCode() == Errors.NONE.code()
                                ? group.setAuthorizedOperations(
                                        AuthorizedOperations.ofGroup(access, groupId))
                                : group)
                .thenApply(group -> group.setGroupId(groupId));
    }

    private static DescribedGroup describe(GroupDescription group) {
        return new DescribedGroup()
                .setGroupState(group.state())
                .setProtocolType(group.protocolType())
                .setProtocolData(group.protocolName())
                .setMembers(group.members().stream().map(DescribeGroupsHandler::describe).toList());
    }

    private static DescribedGroupMember describe(Described member) {
        return new DescribedGroupMember()
                .setMemberId(member.memberId())
                .setGroupInstanceId(member.instanceId())
                .setClientId(member.clientId())
                .setClientHost(member.clientHost())
                .setMemberMetadata(member.metadata().bytes())
                .setMemberAssignment(member.assignment().bytes());
    }

    private static DescribedGroup errorResult(Rejection rejection, short version) {
        boolean isNone = rejection.reason() == ErrorCode.GROUP_ID_NOT_FOUND;
        var group = new DescribedGroup().setGroupState(isNone ? DEAD : "");
        if (isNone && version < WITH_NOT_FOUND) {
            return group;
        }
        group.setErrorCode(ErrorTable.code(rejection.reason()));
        return version < WITH_NOT_FOUND ? group : group.setErrorMessage(rejection.message());
    }
}

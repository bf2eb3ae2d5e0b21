package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.ListGroups;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.Listed;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.Locale;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * ListGroups 0–5 (KIP-518 states, KIP-848 types): the groups in this gateway's coordinator
 * partitions.
 */
final class ListGroupsHandler implements ApiHandler {

    private final GroupRequestRouter coordinator;

    ListGroupsHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.LIST_GROUPS, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ListGroupsRequestData.class);
        coordinator
                .submitToAll(new ListGroups())
                .thenAccept(responses -> exchange.respond(response(request, responses)));
    }

    private static ListGroupsResponseData response(
            ListGroupsRequestData request, List<CallResult<List<Listed>>> responses) {
        var response = new ListGroupsResponseData();
        for (CallResult<List<Listed>> result : responses) {
            switch (result) {
                case CallResult.Failure<List<Listed>> rejected -> {
                    // A partial list would look complete.
                    return new ListGroupsResponseData()
                            .setErrorCode(ErrorTable.code(rejected.rejected().reason()));
                }
                case CallResult.Success<List<Listed>> given ->
                        given.value().stream()
                                .filter(group -> matches(request.statesFilter(), group.state()))
                                .filter(group ->
                                        matches(request.typesFilter(), group.type().wireName()))
                                .map(ListGroupsHandler::listed)
                                .forEach(response.groups()::add);
            }
        }
        return response;
    }

    private static boolean matches(List<String> filter, String value) {
        return filter.isEmpty()
                || filter.stream()
                        .anyMatch(wanted ->
                                wanted.toLowerCase(Locale.ROOT)
                                        .equals(value.toLowerCase(Locale.ROOT)));
    }

    private static ListedGroup listed(Listed group) {
        return new ListedGroup()
                .setGroupId(group.groupId())
                .setProtocolType(group.protocolType())
                .setGroupState(group.state())
                .setGroupType(group.type().wireName());
    }
}

package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.DirectoryRequest.Deleted;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResult;
import org.apache.kafka.common.message.DeleteGroupsResponseData.DeletableGroupResultCollection;
import org.apache.kafka.common.protocol.ApiKeys;

/** DeleteGroups 0–3 (KIP-229). */
final class DeleteGroupsHandler implements ApiHandler {

    private final ShareOffsetHandlers groups;

    DeleteGroupsHandler(ShareOffsetHandlers groups) {
        this.groups = groups;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.DELETE_GROUPS, 0, 3);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(DeleteGroupsRequestData.class);
        List<CompletableFuture<DeletableGroupResult>> results =
                request.groupsNames().stream().distinct().map(this::delete).toList();
        CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
                .thenRun(() -> {
                    var collected = new DeletableGroupResultCollection();
                    results.forEach(result -> collected.add(result.join()));
                    exchange.respond(new DeleteGroupsResponseData().setResults(collected));
                });
    }

    private CompletableFuture<DeletableGroupResult> delete(String groupId) {
        var result = new DeletableGroupResult().setGroupId(groupId);
        return groups.deleteGroup(groupId)
                .thenApply(response ->
                        response instanceof CallResult.Failure<Deleted> rejected
                                ? result.setErrorCode(ErrorTable.code(rejected.rejected().reason()))
                                        .setErrorMessage(rejected.rejected().message())
                                : result);
    }
}

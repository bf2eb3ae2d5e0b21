package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Sync;
import io.taffrail.gateway.coordinator.group.classic.OpaqueBytes;
import io.taffrail.gateway.coordinator.group.classic.SyncResult;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.SyncGroupResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * SyncGroup 0–5. Version 3 adds static members (KIP-345), and 5 requires the protocol type and name
 * (KIP-559).
 */
final class SyncGroupHandler implements ApiHandler {

    private static final short WITH_PROTOCOL = 5;

    private final GroupRequestRouter coordinator;

    SyncGroupHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.SYNC_GROUP, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(SyncGroupRequestData.class);
        boolean hasProtocol = request.protocolType() != null && request.protocolName() != null;
        if (exchange.version() >= WITH_PROTOCOL && !hasProtocol) {
            exchange.respond(errorResponse(Errors.INCONSISTENT_GROUP_PROTOCOL));
            return;
        }
        coordinator
                .route(sync(request))
                .thenAccept(response ->
                        exchange.respond(
                                switch (response) {
                                    case CallResult.Success<SyncResult> given ->
                                            response(given.value());
                                    case CallResult.Failure<SyncResult> rejected ->
                                            errorResponse(
                                                    ErrorTable.error(rejected.rejected().reason()));
                                }));
    }

    private static Sync sync(SyncGroupRequestData request) {
        Map<String, OpaqueBytes> assignments = new HashMap<>();
        request.assignments()
                .forEach(each ->
                        assignments.put(each.memberId(), new OpaqueBytes(each.assignment())));
        return new Sync(
                request.groupId(),
                request.memberId(),
                request.groupInstanceId(),
                request.generationId(),
                request.protocolType(),
                request.protocolName(),
                assignments);
    }

    private static SyncGroupResponseData response(SyncResult assigned) {
        return new SyncGroupResponseData()
                .setProtocolType(assigned.protocolType())
                .setProtocolName(assigned.protocolName())
                .setAssignment(assigned.assignment().bytes());
    }

    private static SyncGroupResponseData errorResponse(Errors error) {
        // As in Kafka: clients treat a loading coordinator as an unexpected error here.
        Errors known =
                error == Errors.COORDINATOR_LOAD_IN_PROGRESS ? Errors.REBALANCE_IN_PROGRESS : error;
        return new SyncGroupResponseData().setErrorCode(known.code());
    }
}

package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicHeartbeatResult;
import io.taffrail.gateway.coordinator.group.classic.ClassicRequest.Heartbeat;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** Heartbeat 0–4. Version 3 adds static members (KIP-345). */
final class HeartbeatHandler implements ApiHandler {

    private final GroupRequestRouter coordinator;

    HeartbeatHandler(GroupRequestRouter coordinator) {
        this.coordinator = coordinator;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.HEARTBEAT, 0, 4);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(HeartbeatRequestData.class);
        coordinator
                .route(
                        new Heartbeat(
                                request.groupId(),
                                request.memberId(),
                                request.groupInstanceId(),
                                request.generationId()))
                .thenAccept(response -> exchange.respond(response(response)));
    }

    /**
     * Clients treat a loading coordinator as an unexpected error here, so Kafka reports success.
     */
    private static HeartbeatResponseData response(CallResult<ClassicHeartbeatResult> response) {
        return response instanceof CallResult.Failure<ClassicHeartbeatResult> rejected
                        && rejected.rejected().reason() != ErrorCode.COORDINATOR_LOAD_IN_PROGRESS
                ? new HeartbeatResponseData()
                        .setErrorCode(ErrorTable.code(rejected.rejected().reason()))
                : new HeartbeatResponseData();
    }
}

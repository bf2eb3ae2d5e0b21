package io.taffrail.controller.api;

import io.taffrail.controller.quorum.QuorumConfig;
import io.taffrail.controller.quorum.VoterChange;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * AddRaftVoter 0–1 (KIP-853, KIP-1186): adds a voting controller. The first listener is its address
 * for the other controllers. Taffrail's controllers have no directory ids, so any id is accepted.
 * The response always waits until the change is committed.
 */
final class AddRaftVoterHandler implements ApiHandler {

    private final VoterChanges changes;

    AddRaftVoterHandler(VoterChanges changes) {
        this.changes = changes;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ADD_RAFT_VOTER, 0, 1);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(AddRaftVoterRequestData.class);
        var listeners = request.listeners().iterator();
        if (!listeners.hasNext()) {
            respond(
                    exchange,
                    ResponseError.of(
                            ErrorCode.INVALID_REQUEST,
                            "controller %d has no listener: specify the address on which it listens for other controllers"
                                    .formatted(request.voterId())));
            return;
        }
        var listener = listeners.next();
        var peer = new QuorumConfig.Peer(request.voterId(), listener.host(), listener.port());
        changes.submit(
                        new VoterChange.Add(peer),
                        request.clusterId(),
                        request.timeoutMs(),
                        Proposer.principal(exchange))
                .thenAccept(verdict -> respond(exchange, verdict));
    }

    private static void respond(Exchange exchange, ResponseError verdict) {
        exchange.respond(
                new AddRaftVoterResponseData()
                        .setErrorCode(verdict.code())
                        .setErrorMessage(verdict.message()));
    }
}

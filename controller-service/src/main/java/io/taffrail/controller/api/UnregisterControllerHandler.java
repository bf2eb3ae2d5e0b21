package io.taffrail.controller.api;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UnregisterControllerResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * UnregisterController 0, which Kafka's tools send after RemoveRaftVoter. The metadata has no
 * registration of a controller besides its membership, so nothing is logged.
 */
record UnregisterControllerHandler(MetadataLog log) implements ApiHandler {

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.UNREGISTER_CONTROLLER, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        exchange.respond(
                unregister(exchange.request(UnregisterControllerRequestData.class).controllerId()));
    }

    private UnregisterControllerResponseData unregister(int id) {
        if (!log.isLeader()) {
            return error(Errors.NOT_CONTROLLER, "this is not the active controller: retry");
        }
        if (log.quorum().voters().stream().anyMatch(voter -> voter.id() == id)) {
            return error(
                    Errors.INVALID_REQUEST,
                    "controller %d is a voter: remove it from the quorum first".formatted(id));
        }
        return log.forgetVoter(id)
                ? new UnregisterControllerResponseData().setErrorMessage(null)
                : error(
                        Errors.CONTROLLER_ID_NOT_REGISTERED,
                        "controller %d is not registered".formatted(id));
    }

    private static UnregisterControllerResponseData error(Errors error, String message) {
        return new UnregisterControllerResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}

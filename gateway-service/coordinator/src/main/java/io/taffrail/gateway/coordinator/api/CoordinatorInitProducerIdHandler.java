package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.Begin;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.AbortTarget;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.InitProducerIdResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * InitProducerId 0–5 (KIP-98, KIP-360): returns a new identity for an idempotent producer, or the
 * next identity of a transactional id, which fences its previous producer.
 */
final class CoordinatorInitProducerIdHandler implements ApiHandler {

    private static final TransactionErrors ERRORS = new TransactionErrors(4, 5);
    private static final long NONE = -1;

    private final NewProducerIds ids;

    CoordinatorInitProducerIdHandler(NewProducerIds ids) {
        this.ids = ids;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.INIT_PRODUCER_ID, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(InitProducerIdRequestData.class);
        boolean isPartial = (request.producerId() == NONE) != (request.producerEpoch() == NONE);
        if (isPartial || "".equals(request.transactionalId())) {
            exchange.respond(errorResponse(Errors.INVALID_REQUEST.code()));
            return;
        }
        submit(request)
                .thenAccept(response ->
                        exchange.respond(
                                switch (response) {
                                    case CallResult.Success<ProducerIdentity> given ->
                                            new InitProducerIdResponseData()
                                                    .setProducerId(given.value().id())
                                                    .setProducerEpoch(given.value().epoch());
                                    case CallResult.Failure<ProducerIdentity> rejected ->
                                            errorResponse(
                                                    code(
                                                            request,
                                                            rejected.rejected().reason(),
                                                            exchange.version()));
                                }));
    }

    private CompletableFuture<CallResult<ProducerIdentity>> submit(
            InitProducerIdRequestData request) {
        String id = request.transactionalId();
        if (id == null) {
            return ids.next();
        }
        ProducerIdentity expected =
                request.producerId() == NONE
                        ? null
                        : new ProducerIdentity(request.producerId(), request.producerEpoch());
        return ids.submit(free ->
                new Begin(
                        id,
                        request.transactionTimeoutMs(),
                        expected,
                        free,
                        AbortTarget.of(request)));
    }

    /**
     * A producer without a transactional id retries only the error that Kafka returns in this case.
     */
    private static short code(InitProducerIdRequestData request, ErrorCode reason, short version) {
        return request.transactionalId() == null
                ? Errors.COORDINATOR_LOAD_IN_PROGRESS.code()
                : ERRORS.code(reason, version);
    }

    private static InitProducerIdResponseData errorResponse(short code) {
        return new InitProducerIdResponseData()
                .setErrorCode(code)
                .setProducerId(NONE)
                .setProducerEpoch((short) NONE);
    }
}

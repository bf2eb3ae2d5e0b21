package io.taffrail.gateway.coordinator.api;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.End;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.MarkersAwaited;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.EndTxnResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** EndTxn 0–5. From version 5, ending a transaction bumps the producer epoch (KIP-890). */
final class EndTxnHandler implements ApiHandler {

    private static final TransactionErrors ERRORS = new TransactionErrors(2, 4);
    private static final int NEW_EPOCHS_FROM = 5;

    /**
     * The versions of librdkafka. If its epoch has ended, INVALID_PRODUCER_ID_MAPPING makes it
     * request the next one and then complete its abort. Later versions are those of clients whose
     * abort would fail.
     */
    private static final int RENEWS_IN_ABORT_UP_TO = 1;

    private final NewProducerIds ids;

    EndTxnHandler(NewProducerIds ids) {
        this.ids = ids;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.END_TXN, 0, 5);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(EndTxnRequestData.class);
        short version = exchange.version();
        boolean awaitsMarkers = MarkersAwaited.isIn(request);
        var producer = new ProducerIdentity(request.producerId(), request.producerEpoch());
        ids.submit(free ->
                        new End(
                                request.transactionalId(),
                                producer,
                                request.committed(),
                                version >= NEW_EPOCHS_FROM,
                                awaitsMarkers,
                                free))
                .thenAccept(response -> exchange.respond(response(response, producer, version)));
    }

    private static EndTxnResponseData response(
            CallResult<ProducerIdentity> response, ProducerIdentity requested, short version) {
        return switch (response) {
            case CallResult.Failure<ProducerIdentity> rejected ->
                    new EndTxnResponseData()
                            .setErrorCode(ERRORS.code(rejected.rejected().reason(), version));
            case CallResult.Success<ProducerIdentity> given when version >= NEW_EPOCHS_FROM ->
                    new EndTxnResponseData()
                            .setProducerId(given.value().id())
                            .setProducerEpoch(given.value().epoch());
            case CallResult.Success<ProducerIdentity> given
                    when version <= RENEWS_IN_ABORT_UP_TO && !given.value().equals(requested) ->
                    new EndTxnResponseData()
                            .setErrorCode(Errors.INVALID_PRODUCER_ID_MAPPING.code());
            case CallResult.Success<ProducerIdentity> _ -> new EndTxnResponseData();
        };
    }
}

package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.ControllerCommand.UpdateFeature;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.ApiKeys;

/**
 * UpdateFeatures 0–2 (KIP-584, KIP-1022). In every version, the first rejection becomes the
 * top-level error, which clients of versions 0 and 1 check before the individual results.
 */
final class UpdateFeaturesHandler implements ApiHandler {

    private static final short FIRST_WITHOUT_RESULTS = 2;
    private static final byte UPGRADE = 1;

    private final Proposer proposer;

    UpdateFeaturesHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.UPDATE_FEATURES, 0, 2);
    }

    private record Update(String feature, CompletableFuture<CommandReply> reply) {}

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(UpdateFeaturesRequestData.class);
        List<Update> updates =
                request.featureUpdates().stream()
                        .map(update ->
                                new Update(
                                        update.feature(),
                                        update(update, request, Proposer.principal(exchange))))
                        .toList();
        Proposer.whenAll(
                updates.stream().map(Update::reply).toList(),
                () -> exchange.respond(response(updates, exchange.version())));
    }

    private CompletableFuture<CommandReply> update(
            FeatureUpdateKey update, UpdateFeaturesRequestData request, String principal) {
        boolean mayDowngrade = update.allowDowngrade() || update.upgradeType() != UPGRADE;
        return proposer.submit(
                new UpdateFeature(update.feature(), update.maxVersionLevel(), mayDowngrade),
                principal,
                request.timeoutMs(),
                request.validateOnly());
    }

    private static UpdateFeaturesResponseData response(List<Update> updates, short version) {
        var response = new UpdateFeaturesResponseData();
        for (Update one : updates) {
            ResponseError error = ResponseError.of(one.reply().join());
            if (error.code() != 0) {
                return new UpdateFeaturesResponseData()
                        .setErrorCode(error.code())
                        .setErrorMessage(error.message());
            }
            if (version < FIRST_WITHOUT_RESULTS) {
                response.results().add(new UpdatableFeatureResult().setFeature(one.feature()));
            }
        }
        return response;
    }
}

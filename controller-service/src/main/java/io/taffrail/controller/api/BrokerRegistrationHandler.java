package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.NodeAdmitted;
import io.taffrail.controller.command.ControllerCommand.RegisterNode;
import io.taffrail.controller.decide.BrokerRules;
import io.taffrail.controller.decide.FeatureRules;
import io.taffrail.controller.decide.RebalanceRules;
import io.taffrail.controller.liveness.NodeWatch;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.DeclaredSettings;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * BrokerRegistration 0–4 (KIP-500, KIP-858), for both brokers and gateways. A node without data
 * sends an empty cluster id, and joins the first cluster that accepts it.
 */
final class BrokerRegistrationHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 10_000;

    private final Proposer proposer;
    private final NodeWatch watch;

    BrokerRegistrationHandler(Proposer proposer, NodeWatch watch) {
        this.proposer = proposer;
        this.watch = watch;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.BROKER_REGISTRATION, 0, 4);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(BrokerRegistrationRequestData.class);
        List<Endpoint> endpoints;
        try {
            endpoints =
                    request.listeners().stream()
                            .map(l -> new Endpoint(l.name(), l.host(), l.port()))
                            .toList();
        } catch (IllegalArgumentException unusable) {
            exchange.respond(
                    new BrokerRegistrationResponseData()
                            .setErrorCode(Errors.INVALID_REQUEST.code()));
            return;
        }
        var command =
                new RegisterNode(
                        request.brokerId(),
                        request.clusterId(),
                        KafkaUuids.kernel(request.incarnationId()),
                        endpoints,
                        request.rack(),
                        request.logDirs().stream().map(KafkaUuids::kernel).toList(),
                        levels(request),
                        DeclaredSettings.read(request));
        Optional<CommandReply> immediate =
                proposer.isLeader()
                        ? BrokerRules.repeated(proposer.image(), command)
                                .or(() ->
                                        RebalanceRules.uncommittedJoinRejection(
                                                proposer.image(), command, proposer::isVoter))
                        : Optional.empty();
        if (immediate.isPresent()) {
            if (immediate.get() instanceof CommandReply.NodeAdmitted) {
                watch.onFound(request.brokerId());
            }
            exchange.respond(response(immediate.get()));
            return;
        }
        watch.rejection(command, request.previousBrokerEpoch())
                .thenCompose(rejection ->
                        rejection.isPresent()
                                ? CompletableFuture.<CommandReply>completedFuture(rejection.get())
                                : proposer.propose(
                                        command, "Node:" + request.brokerId(), TIMEOUT_MS))
                .thenAccept(reply -> exchange.respond(response(reply)));
    }

    private static @Nullable RulesLevels levels(BrokerRegistrationRequestData request) {
        var declared = request.features().find(FeatureRules.RULES);
        return declared == null
                ? null
                : new RulesLevels(declared.minSupportedVersion(), declared.maxSupportedVersion());
    }

    private static BrokerRegistrationResponseData response(CommandReply reply) {
        var response =
                new BrokerRegistrationResponseData().setErrorCode(ResponseError.of(reply).code());
        if (reply instanceof NodeAdmitted admitted) {
            response.setBrokerEpoch(admitted.epoch());
        }
        return response;
    }
}

package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand.ChangeQuotas;
import io.taffrail.controller.command.ControllerCommand.QuotaEdit;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.protocol.api.QuotaHosts;
import io.taffrail.protocol.api.QuotaMessages;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData.EntryData;
import org.apache.kafka.common.message.AlterClientQuotasResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** AlterClientQuotas 0–1 (KIP-546). Each entity is decided independently. */
final class AlterClientQuotasHandler implements ApiHandler {

    private static final long TIMEOUT_MS = 30_000;

    private final Proposer proposer;

    AlterClientQuotasHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.ALTER_CLIENT_QUOTAS, 0, 1);
    }

    private record Proposal(EntryData entry, CompletableFuture<CommandReply> reply) {}

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(AlterClientQuotasRequestData.class);
        List<Proposal> proposals =
                request.entries().stream()
                        .map(entry ->
                                new Proposal(entry, alter(exchange, entry, request.validateOnly())))
                        .toList();
        Proposer.whenAll(
                proposals.stream().map(Proposal::reply).toList(),
                () -> exchange.respond(response(proposals)));
    }

    private CompletableFuture<CommandReply> alter(
            Exchange exchange, EntryData entry, boolean validateOnly) {
        QuotaEntity entity;
        try {
            entity = QuotaMessages.altered(entry.entity());
        } catch (IllegalArgumentException invalid) {
            return CompletableFuture.completedFuture(
                    Rejected.because(
                            ErrorCode.INVALID_REQUEST, "%s", String.valueOf(invalid.getMessage())));
        }
        List<QuotaEdit> edits =
                entry.ops().stream()
                        .map(operation ->
                                new QuotaEdit(
                                        operation.key(),
                                        operation.remove() ? null : operation.value()))
                        .toList();
        String principal = Proposer.principal(exchange);
        return QuotaHosts.resolved(entity)
                .thenCompose(resolved ->
                        proposer.submit(
                                new ChangeQuotas(resolved, edits),
                                principal,
                                TIMEOUT_MS,
                                validateOnly));
    }

    private static AlterClientQuotasResponseData response(List<Proposal> proposals) {
        var response = new AlterClientQuotasResponseData();
        for (Proposal proposal : proposals) {
            ResponseError verdict = ResponseError.of(proposal.reply().join());
            response.entries()
                    .add(
                            new AlterClientQuotasResponseData.EntryData()
                                    .setEntity(QuotaMessages.repeated(proposal.entry().entity()))
                                    .setErrorCode(verdict.code())
                                    .setErrorMessage(verdict.message()));
        }
        return response;
    }
}

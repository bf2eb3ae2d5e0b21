package io.taffrail.gateway.coordinator.api;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.coordinator.transaction.Transaction;
import io.taffrail.gateway.coordinator.transaction.TransactionRequest.ListAll;
import io.taffrail.gateway.coordinator.transaction.TransactionStatus;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.message.ListTransactionsRequestData;
import org.apache.kafka.common.message.ListTransactionsResponseData;
import org.apache.kafka.common.message.ListTransactionsResponseData.TransactionState;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * ListTransactions 0–2 (KIP-664, KIP-994 by duration, KIP-1152 by pattern): the transactions in
 * this gateway's coordinator partitions.
 */
final class ListTransactionsHandler implements ApiHandler {

    private static final Set<String> STATES =
            Arrays.stream(TransactionStatus.values())
                    .map(TransactionStatus::wireName)
                    .collect(Collectors.toUnmodifiableSet());

    private final TransactionRequestRouter coordinator;
    private final Clock clock;

    ListTransactionsHandler(TransactionRequestRouter coordinator, Clock clock) {
        this.coordinator = coordinator;
        this.clock = clock;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.LIST_TRANSACTIONS, 0, 2);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ListTransactionsRequestData.class);
        String wanted = request.transactionalIdPattern();
        Pattern pattern;
        try {
            pattern = wanted == null || wanted.isEmpty() ? null : Pattern.compile(wanted);
        } catch (PatternSyntaxException e) {
            exchange.respond(
                    new ListTransactionsResponseData()
                            .setErrorCode(Errors.INVALID_REGULAR_EXPRESSION.code()));
            return;
        }
        coordinator
                .submitToAll(new ListAll())
                .thenAccept(responses -> exchange.respond(response(request, pattern, responses)));
    }

    private ListTransactionsResponseData response(
            ListTransactionsRequestData request,
            @Nullable Pattern pattern,
            List<CallResult<List<Transaction>>> responses) {
        var response = new ListTransactionsResponseData();
        request.stateFilters().stream()
                .filter(state -> !STATES.contains(state))
                .forEach(response.unknownStateFilters()::add);
        for (CallResult<List<Transaction>> result : responses) {
            switch (result) {
                case CallResult.Failure<List<Transaction>> rejected -> {
                    // A partial list would look complete.
                    return new ListTransactionsResponseData()
                            .setErrorCode(ErrorTable.code(rejected.rejected().reason()));
                }
                case CallResult.Success<List<Transaction>> given ->
                        given.value().stream()
                                .filter(each -> matches(request, pattern, each))
                                .map(ListTransactionsHandler::listed)
                                .forEach(response.transactionStates()::add);
            }
        }
        return response;
    }

    private boolean matches(
            ListTransactionsRequestData request, @Nullable Pattern pattern, Transaction each) {
        boolean isOpen = each.status() == TransactionStatus.ONGOING || each.status().isEnding();
        boolean isLong =
                request.durationFilter() < 0
                        || isOpen && clock.nowMs() - each.startMs() > request.durationFilter();
        return isLong
                && (request.stateFilters().isEmpty()
                        || request.stateFilters().contains(each.status().wireName()))
                && (request.producerIdFilters().isEmpty()
                        || request.producerIdFilters().contains(each.producerId()))
                && (pattern == null || pattern.matches(each.transactionalId()));
    }

    private static TransactionState listed(Transaction transaction) {
        return new TransactionState()
                .setTransactionalId(transaction.transactionalId())
                .setProducerId(transaction.producerId())
                .setTransactionState(transaction.status().wireName());
    }
}

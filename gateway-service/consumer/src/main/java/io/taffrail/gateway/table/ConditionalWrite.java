package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * One write that depends on the latest record of its key. Others may write after the lookup, so the
 * partition's leader decides, and the key is looked up again if it has changed.
 *
 * @param partitions all partitions of the topic
 */
public record ConditionalWrite(
        TableReader reader,
        OpenTransactionWaiter transactions,
        List<TopicPartition> partitions,
        TableKey key,
        Request request) {

    private static final int ATTEMPTS_MAX = 8;

    /**
     * What to write, and under which condition. {@code latest} is null for a key without a record.
     */
    public interface Request {
        boolean allows(@Nullable TableRecord latest);

        /** Sends the record that follows {@code latest} to {@link TableKey#partitionAfter}. */
        CompletableFuture<CallResult<AppendOutcome>> append(
                @Nullable TableRecord latest, AppendCondition condition);
    }

    /** Nothing was written unless it is {@link Written}. */
    public sealed interface Outcome {}

    /** The record has replaced the one that was found. */
    public record Written(KeyLookup replaced, int partition, AppendOutcome.Appended appended)
            implements Outcome {}

    /** The key's latest record does not meet the request's condition. */
    public record NotAllowed(@Nullable TableRecord latest) implements Outcome {}

    /** An open transaction hides whether the key has a newer record. */
    public record Hidden(TopicPartition partition, long fromOffset) implements Outcome {}

    /** The partition changed during every attempt. */
    public record Contended() implements Outcome {}

    /** After a rejection, the record may or may not be stored. */
    public CompletableFuture<CallResult<Outcome>> run() {
        return reader.find(partitions, key)
                .thenCompose(lookup -> lookup.thenRequest(found -> append(found, 1)))
                .thenCompose(response ->
                        response.thenRequest(outcome ->
                                outcome instanceof NotAllowed ? confirm() : done(outcome)));
    }

    /** An open transaction of any key hides later writes, even acknowledged ones. */
    private CompletableFuture<CallResult<Outcome>> confirm() {
        return transactions
                .awaitAll(partitions)
                .thenCompose(response ->
                        response.thenRequest(hidden ->
                                hidden.isPresent() ? done(hidden.get()) : attempt(1, Map.of())));
    }

    private CompletableFuture<CallResult<Outcome>> attempt(
            int attempt, Map<TopicPartition, Long> atLeast) {
        return attempt > ATTEMPTS_MAX
                ? done(new Contended())
                : reader.findAgain(partitions, key, atLeast)
                        .thenCompose(lookup -> lookup.thenRequest(found -> append(found, attempt)));
    }

    private CompletableFuture<CallResult<Outcome>> append(KeyLookup found, int attempt) {
        TableRecord latest = found.latest();
        if (!request.allows(latest)) {
            return done(new NotAllowed(latest));
        }
        TopicPartition partition = partitions.get(key.partitionAfter(latest, partitions.size()));
        var condition =
                new AppendCondition(
                        key.bytesAfter(latest),
                        latest == null ? -1 : latest.offset(),
                        found.searchedTo(partition),
                        false);
        return request.append(latest, condition)
                .thenCompose(response ->
                        response.thenRequest(
                                outcome -> onOutcome(outcome, found, partition, attempt)));
    }

    private CompletableFuture<CallResult<Outcome>> onOutcome(
            AppendOutcome outcome, KeyLookup found, TopicPartition partition, int attempt) {
        return switch (outcome) {
            case AppendOutcome.Appended appended ->
                    done(new Written(found, partition.partition(), appended));
            case AppendOutcome.Changed(long offset) ->
                    retry(partition, offset, attempt, Map.of(partition, offset + 1));
            case AppendOutcome.ReadAgain() ->
                    retry(partition, found.searchedTo(partition), attempt, Map.of());
        };
    }

    /** The leader compares with records of open transactions too, which may yet be aborted. */
    private CompletableFuture<CallResult<Outcome>> retry(
            TopicPartition partition, long offset, int attempt, Map<TopicPartition, Long> atLeast) {
        return transactions
                .awaitEnd(partition, offset)
                .thenCompose(response ->
                        response.thenRequest(hidden ->
                                hidden.isPresent()
                                        ? done(new Hidden(partition, hidden.getAsLong()))
                                        : attempt(attempt + 1, atLeast)));
    }

    private static CompletableFuture<CallResult<Outcome>> done(Outcome outcome) {
        return CompletableFuture.completedFuture(CallResult.of(outcome));
    }
}

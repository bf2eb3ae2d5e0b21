package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.produce.TopicDirectory;
import io.taffrail.gateway.rest.write.RequestKey.Hashes;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TopicRecord;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.config.BackupConfigs;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Writes the records of a request with an idempotency key, atomically and at most once. The header
 * {@code Idempotency-Replayed} marks the response to a repeated request. Any rejection applies to
 * the whole request, and leaves the key unused.
 */
public final class KeyedSender {

    public static final String REPLAYED = "Idempotency-Replayed";

    /**
     * The statuses that reject the content of a request. An unauthorized caller learns nothing
     * about a key.
     */
    private static final Set<Integer> MAY_HAVE_BEEN_VALID = Set.of(400, 404, 413, 422);

    private final TopicDirectory topics;
    private final IdempotentWrites writes;
    private final IntConsumer recordsIn;
    private final Runnable onRepeated;

    /**
     * @param recordsIn counts the accepted records
     * @param onRepeated called for each request that was already executed
     */
    public KeyedSender(
            TopicDirectory topics,
            IdempotentWrites writes,
            IntConsumer recordsIn,
            Runnable onRepeated) {
        this.topics = topics;
        this.writes = writes;
        this.recordsIn = recordsIn;
        this.onRepeated = onRepeated;
    }

    /**
     * Writes to one topic, and waits for the commit.
     *
     * @param key must already include the body in its fingerprint
     */
    RecordPositions send(
            HttpCall call,
            RequestKey key,
            TopicImage topic,
            Supplier<CallResult<AtomicWrite>> validation) {
        return finish(call, start(call, key, topic, validation));
    }

    /** The result waits for the commit, and leaves the response unchanged. */
    Supplier<Written> start(
            HttpCall call,
            RequestKey key,
            TopicImage topic,
            Supplier<CallResult<AtomicWrite>> validation) {
        return start(call, () -> hashes(call.caller(), key, topic), validation);
    }

    /** A failure is left to the first write, which tries again. */
    void prepare() {
        var _ = writes.prepare().join();
    }

    /** Writes a transaction, and waits for the commit. */
    RecordPositions send(
            HttpCall call,
            RequestKey key,
            AtomicWrite requested,
            Supplier<CallResult<AtomicWrite>> validation) {
        return finish(call, start(call, () -> hashes(call.caller(), key, requested), validation));
    }

    Hashes hashes(CallerAccess caller, RequestKey key, TopicImage topic) {
        return key.finish(caller, BackupConfigs.idempotencyScope(topics.image(), topic));
    }

    Hashes hashes(CallerAccess caller, RequestKey key, AtomicWrite transaction) {
        return key.finish(caller, topicIds(transaction));
    }

    private List<String> topicIds(AtomicWrite write) {
        MetadataImage image = topics.image();
        return write.records().stream()
                .map(TopicRecord::topic)
                .distinct()
                .map(name ->
                        image.topic(name) instanceof TopicImage topic
                                ? BackupConfigs.idempotencyScope(image, topic)
                                : "")
                .toList();
    }

    /**
     * @param hashing called after the validation, which may create topics
     * @param validation uses the current schemas and settings, which may reject records that an
     *     earlier request with this key has written
     */
    private Supplier<Written> start(
            HttpCall call, Supplier<Hashes> hashing, Supplier<CallResult<AtomicWrite>> validation) {
        AtomicWrite write;
        try {
            write = orProblem(validation.get());
        } catch (ProblemException invalid) {
            if (!mayHaveBeenValid(invalid.problem())) {
                throw invalid;
            }
            Written earlier =
                    orProblem(find(call.caller(), hashing.get()).join()).orElseThrow(() -> invalid);
            return () -> earlier;
        }
        var result = write(call.caller(), hashing.get(), write);
        return () -> orProblem(result.join());
    }

    static boolean mayHaveBeenValid(Problem rejection) {
        return MAY_HAVE_BEEN_VALID.contains(rejection.status());
    }

    /** Writes validated records, unless an earlier request has. */
    CompletableFuture<CallResult<Written>> write(
            CallerAccess caller, Hashes hashes, AtomicWrite write) {
        return findLegacy(caller, hashes)
                .thenCompose(legacy ->
                        legacy.thenRequest(found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(
                                                CallResult.of(found.get()))
                                        : writes.write(hashes.scoped(), write)))
                .thenApply(result -> result.map(written -> count(caller, write, written)));
    }

    private Written count(CallerAccess caller, AtomicWrite write, Written written) {
        if (written.isRepeated()) {
            onRepeated.run();
        } else {
            recordsIn.accept(write.records().size());
            caller.recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
        }
        return written;
    }

    /** What an earlier request with the key has written. */
    CompletableFuture<CallResult<Optional<Written>>> find(CallerAccess caller, Hashes hashes) {
        return findLegacy(caller, hashes)
                .thenCompose(legacy ->
                        legacy.thenRequest(found ->
                                found.isPresent()
                                        ? CompletableFuture.completedFuture(legacy)
                                        : writes.find(hashes.scoped())))
                .thenApply(result -> {
                    result.accept(found -> found.ifPresent(_ -> onRepeated.run()), _ -> {});
                    return result;
                });
    }

    /** Reads stored data: the topic can still have the key under its legacy hash. */
    private CompletableFuture<CallResult<Optional<Written>>> findLegacy(
            CallerAccess caller, Hashes hashes) {
        CallResult<Optional<Written>> none = CallResult.of(Optional.empty());
        if (hashes.scoped().equals(hashes.legacy())) {
            return CompletableFuture.completedFuture(none);
        }
        return writes.find(hashes.legacy())
                .thenApply(found -> {
                    // A token shares its legacy keys with its user and the user's other tokens.
                    boolean isOfAnotherCaller =
                            caller.scope() != null
                                    && found
                                            instanceof
                                            CallResult.Failure<Optional<Written>>(Rejection why)
                                    && why.reason() == ErrorCode.INVALID_RECORD;
                    return isOfAnotherCaller ? none : found;
                });
    }

    private static RecordPositions finish(HttpCall call, Supplier<Written> write) {
        Written written = write.get();
        if (written.isRepeated()) {
            call.response().setHeader(REPLAYED, "true");
        }
        return written.places();
    }

    private static <T> T orProblem(CallResult<T> response) {
        return switch (response) {
            case CallResult.Success<T>(T value) -> value;
            case CallResult.Failure<T>(Rejection why) -> throw new ProblemException(problem(why));
        };
    }

    /** The error for the rejection of a keyed write. */
    public static Problem problem(Rejection why) {
        return why.reason() == ErrorCode.DUPLICATE_RESOURCE
                ? new Problem(409, 409, "under-way", "In progress", why.message(), true)
                : Problem.of(why);
    }
}

package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotencyKey;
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
import io.taffrail.kernel.metadata.RulesLevels;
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
        return start(
                call,
                () ->
                        key.finish(
                                call.caller(),
                                BackupConfigs.idempotencyScope(topics.image(), topic)),
                validation);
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
        return finish(
                call,
                start(call, () -> key.finish(call.caller(), topicIds(requested)), validation));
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
            if (!MAY_HAVE_BEEN_VALID.contains(invalid.problem().status())) {
                throw invalid;
            }
            Hashes hashes = hashing.get();
            Written earlier =
                    findLegacy(call, hashes)
                            .or(() -> orProblem(writes.find(current(hashes)).join()))
                            .orElseThrow(() -> invalid);
            onRepeated.run();
            return () -> earlier;
        }
        Hashes hashes = hashing.get();
        CompletableFuture<CallResult<Written>> result =
                findLegacy(call, hashes)
                        .map(found -> CompletableFuture.completedFuture(CallResult.of(found)))
                        .orElseGet(() -> writes.write(current(hashes), write));
        return () -> {
            Written written = orProblem(result.join());
            if (written.isRepeated()) {
                onRepeated.run();
            } else {
                recordsIn.accept(write.records().size());
                call.caller().recordUsage(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
            }
            return written;
        };
    }

    /** Below that feature level, gateways of earlier releases must also be able to find the key. */
    private IdempotencyKey current(Hashes hashes) {
        short level = topics.image().featureLevel(RulesLevels.FEATURE);
        return level >= RulesLevels.SCOPED_IDEMPOTENCY_KEYS ? hashes.scoped() : hashes.legacy();
    }

    /** Finds what the request wrote before the feature level was raised. */
    private Optional<Written> findLegacy(HttpCall call, Hashes hashes) {
        if (current(hashes).equals(hashes.legacy())) {
            return Optional.empty();
        }
        CallResult<Optional<Written>> found = writes.find(hashes.legacy()).join();
        // A token shares its legacy keys with its user and the user's other tokens.
        boolean isOfAnotherCaller =
                call.caller().scope() != null
                        && found instanceof CallResult.Failure<Optional<Written>>(Rejection why)
                        && why.reason() == ErrorCode.INVALID_RECORD;
        return isOfAnotherCaller ? Optional.empty() : orProblem(found);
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

    private static Problem problem(Rejection why) {
        return why.reason() == ErrorCode.DUPLICATE_RESOURCE
                ? new Problem(409, 409, "under-way", "In progress", why.message(), true)
                : Problem.of(why);
    }
}

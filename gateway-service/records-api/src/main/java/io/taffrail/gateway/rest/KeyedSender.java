package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotencyKey;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.transaction.Admission;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Writes the records of a request that has an idempotency key: all of them or none, and once. The
 * header {@code Idempotency-Replayed} tells a repeated request. Any refusal is an answer to the
 * whole request, and leaves the key free.
 */
public final class KeyedSender {

    static final String REPLAYED = "Idempotency-Replayed";

    /** Rejections of the content. A caller without permission learns nothing about a key. */
    private static final Set<Integer> MAY_HAVE_BEEN_VALID = Set.of(400, 404, 413, 422);

    private final Admission admission;
    private final IdempotentWrites writes;
    private final IntConsumer recordsIn;
    private final Runnable onRepeated;

    /**
     * @param recordsIn counts the records that were taken
     * @param onRepeated told of each request that was carried out before
     */
    public KeyedSender(
            Admission admission,
            IdempotentWrites writes,
            IntConsumer recordsIn,
            Runnable onRepeated) {
        this.admission = admission;
        this.writes = writes;
        this.recordsIn = recordsIn;
        this.onRepeated = onRepeated;
    }

    /**
     * Sends records to a topic that was found for the caller, and waits until they are committed.
     *
     * @param key that has taken the body
     * @param records may throw a {@link ProblemException}, which a retry does not get
     */
    public Places send(
            HttpCall call, RequestKey key, TopicImage topic, Supplier<List<NewRecord>> records) {
        return send(
                call,
                key,
                scope(topic),
                () -> admission.admit(call.caller(), topic, records.get()));
    }

    AwaitedDeliveries send(
            HttpCall call, RequestKey key, TopicImage topic, List<NewRecord> records) {
        Places places = send(call, key, topic, () -> records);
        var deliveries = new AwaitedDeliveries(places.count());
        places.tell(deliveries);
        return deliveries;
    }

    /** The same for records that are encoded in another form than the topic's present one. */
    Places send(
            HttpCall call,
            RequestKey key,
            TopicImage topic,
            RecordForm form,
            Supplier<List<NewRecord>> records) {
        return send(
                call,
                key,
                scope(topic),
                () -> admission.admit(call.caller(), topic, form, records.get()));
    }

    /** The id, since a recreated topic is another topic. */
    private static String scope(TopicImage topic) {
        return topic.id().toString();
    }

    /**
     * @param scope what the key is valid for
     * @param validation by today's schemas and settings, which may reject what an earlier request
     *     with this key has written
     */
    Places send(
            HttpCall call, RequestKey key, String scope, Supplier<Answer<AtomicWrite>> validation) {
        IdempotencyKey hashes = key.finish(call, scope);
        AtomicWrite write;
        try {
            write = ReadEndpoint.orProblem(validation.get());
        } catch (ProblemException invalid) {
            if (!MAY_HAVE_BEEN_VALID.contains(invalid.problem().status())) {
                throw invalid;
            }
            return replay(call, await(writes.find(hashes)).orElseThrow(() -> invalid));
        }
        Written written = await(writes.write(hashes, write));
        if (written.isRepeated()) {
            return replay(call, written);
        }
        recordsIn.accept(write.records().size());
        call.caller().uses(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
        return written.places();
    }

    private Places replay(HttpCall call, Written written) {
        onRepeated.run();
        call.response().setHeader(REPLAYED, "true");
        return written.places();
    }

    private static <T> T await(CompletableFuture<Answer<T>> response) {
        return switch (response.join()) {
            case Answer.Given<T>(T value) -> value;
            case Answer.Refused<T>(Rejected why) -> throw new ProblemException(problem(why));
        };
    }

    private static Problem problem(Rejected why) {
        return why.reason() == Rejection.DUPLICATE_RESOURCE
                ? new Problem(409, 409, "under-way", "Under way", why.message(), true)
                : Problem.of(why);
    }
}

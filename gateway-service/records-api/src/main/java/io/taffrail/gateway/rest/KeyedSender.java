package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotentWrites;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.produce.AwaitedDeliveries;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.transaction.Admission;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Writes the records of a request that has an idempotency key: all of them or none, and once. The
 * header {@code Idempotency-Replayed} tells a repeated request. Any refusal is an answer to the
 * whole request, and leaves the key free.
 */
public final class KeyedSender {

    static final String REPLAYED = "Idempotency-Replayed";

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
     * Sends records to a topic that was found for the caller, and waits until readers see them.
     *
     * @param key that has taken the body
     */
    public AwaitedDeliveries send(
            HttpCall call, RequestKey key, TopicImage topic, List<NewRecord> records) {
        AtomicWrite write = ReadEndpoint.orProblem(admission.admit(call.caller(), topic, records));
        // The id, since a topic that is made again is another.
        Places places = send(call, key, topic.id().toString(), write);
        var deliveries = new AwaitedDeliveries(places.count());
        places.tell(deliveries);
        return deliveries;
    }

    /**
     * @param scope what the key is good for
     * @param write that was admitted
     */
    Places send(HttpCall call, RequestKey key, String scope, AtomicWrite write) {
        return switch (writes.write(key.finish(call, scope), write).join()) {
            case Answer.Given<Written>(Written written) -> {
                if (written.isRepeated()) {
                    onRepeated.run();
                    call.response().setHeader(REPLAYED, "true");
                } else {
                    recordsIn.accept(write.records().size());
                    call.caller().uses(QuotaKey.PRODUCER_BYTE_RATE, write.weightBytes());
                }
                yield written.places();
            }
            case Answer.Refused<Written>(Rejected why) -> throw new ProblemException(problem(why));
        };
    }

    private static Problem problem(Rejected why) {
        return why.reason() == Rejection.DUPLICATE_RESOURCE
                ? new Problem(409, 409, "under-way", "Under way", why.message(), true)
                : Problem.of(why);
    }
}

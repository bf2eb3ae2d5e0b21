package io.taffrail.broker.queue.api;

import io.taffrail.broker.queue.Queues;
import io.taffrail.broker.queue.state.Acknowledgement;
import io.taffrail.broker.queue.state.Acknowledgement.Type;
import io.taffrail.kernel.access.Access;
import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.access.ResourceKind;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The acknowledgements of one ShareFetch or ShareAcknowledge request. */
final class ShareAcknowledgements {

    private static final List<Type> BY_CODE =
            List.of(Type.GAP, Type.ACCEPT, Type.RELEASE, Type.REJECT, Type.RENEW);

    private static final QueueResult UNKNOWN =
            QueueResult.failed(
                    ErrorCode.REQUEST_TIMED_OUT,
                    "the state of the share group was not stored in time, so the outcome is unknown");

    private final boolean mayRenew;
    private final Map<QueueKey, List<Acknowledgement>> byPartition = new LinkedHashMap<>();
    private final Map<QueueKey, Rejection> invalid = new HashMap<>();
    private final Map<QueueKey, QueueResult> results = new ConcurrentHashMap<>();

    ShareAcknowledgements(boolean mayRenew) {
        this.mayRenew = mayRenew;
    }

    boolean isEmpty() {
        return byPartition.isEmpty();
    }

    /**
     * @param types one for the whole range, or one for each offset
     */
    void add(QueueKey key, long first, long last, List<Byte> types) {
        List<Acknowledgement> all = byPartition.computeIfAbsent(key, _ -> new ArrayList<>());
        int codeMax = mayRenew ? 4 : 3;
        if (first < 0
                || first > last
                || last == Long.MAX_VALUE
                || (!all.isEmpty() && first <= all.getLast().last())
                || (types.size() != 1 && types.size() != last - first + 1)
                || types.stream().anyMatch(type -> type < 0 || type > codeMax)) {
            invalid.put(
                    key,
                    new Rejection(
                            ErrorCode.INVALID_REQUEST,
                            "the acknowledgement of offsets %d to %d is invalid: send ascending ranges, each with one type or one per offset, from 0 to %d"
                                    .formatted(first, last, codeMax)));
            return;
        }
        for (int from = 0, to = 1; from < types.size(); to++) {
            if (to == types.size() || !types.get(to).equals(types.get(from))) {
                all.add(
                        new Acknowledgement(
                                first + from,
                                to == types.size() ? last : first + to - 1,
                                BY_CODE.get(types.get(from))));
                from = to;
            }
        }
    }

    /** Checked for each request, because a session outlives a change of the ACLs. */
    static @Nullable Rejection denial(Exchange exchange, Queues queues, QueueKey key) {
        Access access = exchange.access();
        TopicImage topic = access.isUnlimited() ? null : queues.image().topic(key.topicId());
        if (access.isUnlimited()
                || (topic != null
                        && access.allows(Operation.READ, ResourceKind.TOPIC, topic.name()))) {
            return null;
        }
        if (topic == null) {
            return new Rejection(
                    ErrorCode.UNKNOWN_TOPIC_ID, "there is no topic with id " + key.topicId());
        }
        exchange.recordDenial();
        return new Rejection(
                ErrorCode.TOPIC_AUTHORIZATION_FAILED, "READ on the topic is required: add an ACL");
    }

    /** Completes when all are replicated or have failed. */
    CompletableFuture<Map<QueueKey, QueueResult>> apply(
            Exchange exchange, Queues queues, String holder) {
        List<CompletableFuture<?>> running = new ArrayList<>();
        byPartition.forEach((key, all) -> {
            Rejection error =
                    invalid.containsKey(key) ? invalid.get(key) : denial(exchange, queues, key);
            if (error != null) {
                results.put(key, QueueResult.failed(error));
            } else {
                results.put(key, UNKNOWN);
                running.add(
                        queues.acknowledge(key, holder, all)
                                .thenAccept(result -> results.put(key, result)));
            }
        });
        return CompletableFuture.allOf(running.toArray(CompletableFuture<?>[]::new))
                .thenApply(_ -> results);
    }

    /**
     * The results of {@link #apply} so far, with a timeout for those that are not replicated yet.
     */
    Map<QueueKey, QueueResult> resultsSoFar() {
        return Map.copyOf(results);
    }

    static short code(Rejection error) {
        return ErrorTable.code(
                error.reason() == ErrorCode.GROUP_ID_NOT_FOUND
                        ? ErrorCode.INVALID_RECORD_STATE
                        : error.reason());
    }
}

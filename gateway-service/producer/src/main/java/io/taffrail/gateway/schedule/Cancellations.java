package io.taffrail.gateway.schedule;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.KeyHash;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The requests to cancel records of one schedule. The log decides each of them, with the first
 * tombstone of its id. Deterministic, without I/O.
 */
final class Cancellations {

    /** A repeated request gets the same response while its id is among these. */
    private static final int REMEMBERED_MAX = 1_000;

    /** Their tombstones fit into one batch, even with ids as long as a URL allows. */
    private static final int GROUP_BYTES_MAX = 512 * 1024;

    private static final int TOMBSTONE_OVERHEAD_BYTES = 48;

    private final Map<KeyHash, Request> waiting = new LinkedHashMap<>();
    private final Set<KeyHash> recent = new LinkedHashSet<>();

    /**
     * @param result true if the record is cancelled, and false if it was not pending
     */
    record Request(
            KeyHash key, byte[] id, long untilMs, CompletableFuture<CallResult<Boolean>> result) {}

    /** The record must be pending. Requests for the same record share their result. */
    void add(Request request) {
        Request earlier = waiting.putIfAbsent(request.key(), request);
        if (earlier != null) {
            earlier.result().thenAccept(request.result()::complete);
        }
    }

    /** The requests for the next transaction. They keep waiting. */
    List<Request> next(Predicate<KeyHash> isUndecided) {
        List<Request> group = new ArrayList<>();
        long bytes = 0;
        for (Request request : waiting.values()) {
            if (bytes >= GROUP_BYTES_MAX) {
                break;
            }
            if (!isUndecided.test(request.key())) {
                bytes += request.id().length + TOMBSTONE_OVERHEAD_BYTES;
                group.add(request);
            }
        }
        return group;
    }

    boolean wasCancelled(KeyHash key) {
        return recent.contains(key);
    }

    void onRemoved(KeyHash key, boolean isCancellation) {
        recent.remove(key);
        if (isCancellation && recent.add(key) && recent.size() > REMEMBERED_MAX) {
            recent.remove(recent.iterator().next());
        }
        Request request = waiting.remove(key);
        if (request != null) {
            request.result().complete(CallResult.of(isCancellation));
        }
    }

    void onScheduled(KeyHash key) {
        recent.remove(key);
    }

    /** Fails the requests whose time ends at or before that of the stopwatch. */
    void expire(long nowMs, String cause) {
        var unknown =
                new Rejection(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "it is unknown whether the record was cancelled, because "
                                + cause
                                + ": retry");
        for (Request request : List.copyOf(waiting.values())) {
            if (request.untilMs() <= nowMs) {
                waiting.remove(request.key());
                request.result().complete(CallResult.failure(unknown));
            }
        }
    }
}

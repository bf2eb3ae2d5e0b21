package io.taffrail.controller.api;

import io.taffrail.controller.quorum.MetadataLog;
import io.taffrail.controller.quorum.VoterChange;
import io.taffrail.kernel.fault.ErrorCode;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Submits the handlers' voter changes, and waits at most for the client's timeout. */
final class VoterChanges {

    private static final long WAIT_MS_MIN = 100;
    private static final long WAIT_MS_MAX = 120_000;

    private final MetadataLog log;

    VoterChanges(MetadataLog log) {
        this.log = log;
    }

    /**
     * @param clusterId the expected cluster id, or null to skip the check
     * @param principal the requester
     */
    CompletableFuture<ResponseError> submit(
            VoterChange change, @Nullable String clusterId, long timeoutMs, String principal) {
        String present = log.image().clusterId();
        if (clusterId != null && !clusterId.equals(present)) {
            return CompletableFuture.completedFuture(
                    ResponseError.of(
                            ErrorCode.INCONSISTENT_CLUSTER_ID,
                            "this is cluster %s, not %s: send the request to that cluster's controllers"
                                    .formatted(present, clusterId)));
        }
        long waitMs = Math.clamp(timeoutMs, WAIT_MS_MIN, WAIT_MS_MAX);
        return log.changeVoters(change, principal)
                .thenApply(ResponseError::of)
                .completeOnTimeout(
                        ResponseError.of(
                                ErrorCode.REQUEST_TIMED_OUT,
                                ("the change did not complete within %d ms: a new controller must be running and catch up"
                                                + " first, and it may still complete later")
                                        .formatted(waitMs)),
                        waitMs,
                        TimeUnit.MILLISECONDS);
    }
}

package io.taffrail.gateway.delivery;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One request and its result.
 *
 * @param record null for a test
 * @param status null if there was no response
 * @param error why there was no response
 * @param response the start of the response's body, which may quote the record
 * @param retryAfterMs 0 unless the response requests a delay
 */
public record Attempt(
        String id,
        @Nullable WebhookRecordId record,
        long startMs,
        long durationNs,
        AttemptOutcome outcome,
        @Nullable Integer status,
        @Nullable String error,
        String response,
        long retryAfterMs) {

    /** Why it failed, without anything that the endpoint wrote. */
    public String problem() {
        return Objects.requireNonNullElse(error, "the endpoint returned status " + status);
    }
}

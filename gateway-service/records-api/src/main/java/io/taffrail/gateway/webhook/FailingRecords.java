package io.taffrail.gateway.webhook;

import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.runtime.Retries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The records that a webhook is retrying. Thread-safe, without I/O. */
public final class FailingRecords {

    private static final int RECORDS_MAX = 200;

    /** A record that is not tried again may have been removed by retention or a reset. */
    private static final long FORGOTTEN_AFTER_MS = 3 * 3_600_000;

    private final Map<WebhookRecordId, Failing> failing = new HashMap<>();

    /**
     * @param problem that of the last attempt
     */
    public record Failing(WebhookRecordId record, long sinceMs, long forgottenMs, String problem) {}

    /**
     * @param deliveries including this one. Earlier ones may have been another gateway's
     */
    synchronized void onFailure(
            WebhookRecordId record, int deliveries, Retries retries, String problem, long nowMs) {
        Failing known = failing.get(record);
        if (known == null
                && failing.size() >= RECORDS_MAX
                && !failing.values().removeIf(each -> each.forgottenMs < nowMs)) {
            return;
        }
        long sinceMs =
                known != null
                        ? known.sinceMs
                        : nowMs - IntStream.range(1, deliveries).mapToLong(retries::delayMs).sum();
        failing.put(
                record,
                new Failing(
                        record,
                        sinceMs,
                        nowMs + retries.delayMs(deliveries) + FORGOTTEN_AFTER_MS,
                        problem));
    }

    synchronized void onFinished(WebhookRecordId record) {
        failing.remove(record);
    }

    /** The record that has failed longest, or null. */
    synchronized @Nullable Failing oldest(long nowMs) {
        return failing.values().stream()
                .filter(each -> each.forgottenMs >= nowMs)
                .min(Comparator.comparingLong(Failing::sinceMs))
                .orElse(null);
    }
}

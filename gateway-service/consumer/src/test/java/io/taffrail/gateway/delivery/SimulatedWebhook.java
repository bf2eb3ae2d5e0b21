package io.taffrail.gateway.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.taffrail.gateway.delivery.DeliveryPolicy.Request;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.LongSupplier;

/** A policy between a queue and an endpoint, in virtual time. */
final class SimulatedWebhook {

    /** Instead of a status. */
    static final int NO_CONNECTION = 0;

    static final int TIMEOUT_MS = 15_000;

    private static final long HOURS_MAX = 480;

    private record Event(long atMs, Runnable action) {}

    final int concurrency;
    final Retries retries;
    final DeliveryPolicy policy;
    final Set<Integer> accepted = new HashSet<>();
    final Set<Integer> deadLettered = new HashSet<>();
    final List<Long> requestTimes = new ArrayList<>();
    final Set<Integer> blamed = new HashSet<>();
    int attemptsSpent;
    long nowMs;

    /** How long the endpoint takes for a request that starts now. */
    LongSupplier responseMs;

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs));
    private final TreeSet<Integer> ready = new TreeSet<>();
    private final int[] deliveryCounts;
    private final int keys;
    private int inFlight;

    /**
     * @param keys record n has the key n modulo this, and waits for the previous record of its key
     */
    SimulatedWebhook(Random random, int records, int keys) {
        this(
                random,
                records,
                keys,
                1 + random.nextInt(40),
                new Retries(
                        List.of(0, 100, 5_000).get(random.nextInt(3)),
                        3_600_000,
                        2 + random.nextInt(9)));
    }

    private SimulatedWebhook(
            Random random, int records, int keys, int concurrency, Retries retries) {
        this.responseMs = () -> 1 + random.nextInt(50);
        this.concurrency = concurrency;
        this.retries = retries;
        this.policy = new DeliveryPolicy(concurrency, TIMEOUT_MS);
        this.deliveryCounts = new int[records];
        this.keys = keys;
        for (int record = 0; record < Math.min(keys, records); record++) {
            ready.add(record);
        }
    }

    /** Has the default settings. Record n has its own key, and arrives after n intervals. */
    static SimulatedWebhook steady(Random random, int records, long intervalMs, long responseMs) {
        var webhook =
                new SimulatedWebhook(
                        random, records, records, 32, Retries.WEBHOOK_DEFAULTS.forWebhook());
        webhook.responseMs = () -> random.nextLong(responseMs * 9 / 10, responseMs * 11 / 10 + 1);
        webhook.ready.clear();
        for (int record = 0; record < records; record++) {
            webhook.retry(record, record * intervalMs);
        }
        return webhook;
    }

    int unfinished() {
        return deliveryCounts.length - accepted.size() - deadLettered.size();
    }

    void runToEnd(IntUnaryOperator endpoint) {
        runFor(HOURS_MAX * 3_600_000, endpoint);
        assertThat(unfinished()).as("unfinished records").isZero();
    }

    void runFor(long durationMs, IntUnaryOperator endpoint) {
        long endMs = nowMs + durationMs;
        while (nowMs < endMs && unfinished() > 0) {
            while (!ready.isEmpty() && policy.mayStart(nowMs)) {
                send(ready.removeFirst(), endpoint);
            }
            long nextMs = events.isEmpty() ? endMs : Math.min(endMs, events.element().atMs);
            nowMs = policy.notBeforeMs() > nowMs ? Math.min(nextMs, policy.notBeforeMs()) : nextMs;
            if (!events.isEmpty() && events.element().atMs <= nowMs) {
                events.remove().action.run();
            }
        }
    }

    private void send(int record, IntUnaryOperator endpoint) {
        assertTrue(++inFlight <= concurrency, "requests stay within the concurrency");
        Request request = policy.start(++deliveryCounts[record], nowMs);
        Attempt attempt = attempt(endpoint.applyAsInt(record), responseMs.getAsLong(), 0);
        requestTimes.add(nowMs);
        events.add(
                new Event(
                        nowMs + attempt.durationNs() / 1_000_000,
                        () -> finish(record, request, attempt)));
    }

    static Attempt attempt(int status, long durationMs, long retryAfterMs) {
        if (status == NO_CONNECTION) {
            return new Attempt(
                    "id",
                    null,
                    0,
                    durationMs * 1_000_000,
                    AttemptOutcome.UNREACHABLE,
                    null,
                    "no connection",
                    "",
                    0);
        }
        if (durationMs > TIMEOUT_MS) {
            return new Attempt(
                    "id",
                    null,
                    0,
                    TIMEOUT_MS * 1_000_000L,
                    AttemptOutcome.OVERLOADED,
                    null,
                    "timeout",
                    "",
                    0);
        }
        return new Attempt(
                "id",
                null,
                0,
                durationMs * 1_000_000,
                AttemptOutcome.ofStatus(status),
                status,
                null,
                "",
                retryAfterMs);
    }

    private void finish(int record, Request request, Attempt attempt) {
        inFlight--;
        AttemptOutcome outcome = attempt.outcome();
        Settlement verdict = policy.finish(request, attempt, retries, nowMs);
        assertEquals(outcome == AttemptOutcome.DELIVERED, verdict.action() == Action.ACCEPT);
        switch (verdict.action()) {
            case ACCEPT -> complete(record, accepted);
            case REJECT -> {
                assertThat(deliveryCounts[record])
                        .isBetween(retries.attemptsMax(), retries.extendedAttemptsMax());
                attemptsSpent++;
                blamed.add(record);
                complete(record, deadLettered);
            }
            case RELEASE -> {
                attemptsSpent++;
                blamed.add(record);
                retry(
                        record,
                        verdict.delayMs() < 0
                                ? retries.delayMs(deliveryCounts[record])
                                : verdict.delayMs());
            }
            case RETURN -> {
                deliveryCounts[record]--;
                retry(record, verdict.delayMs());
            }
            default -> throw new AssertionError(verdict);
        }
    }

    private void retry(int record, long delayMs) {
        events.add(new Event(nowMs + delayMs, () -> ready.add(record)));
    }

    private void complete(int record, Set<Integer> into) {
        into.add(record);
        if (record + keys < deliveryCounts.length) {
            ready.add(record + keys);
        }
    }
}

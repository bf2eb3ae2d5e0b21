package io.taffrail.gateway.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.delivery.DeliveryPolicy.Request;
import io.taffrail.gateway.delivery.DeliveryPolicy.Retries;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;

/** A policy between a queue and an endpoint, in virtual time. */
final class SimulatedWebhook {

    /** What the endpoint receives for a check. */
    static final int CHECK = -1;

    private static final long HOURS_MAX = 48;

    private record Event(long atMs, Runnable action) {}

    final int concurrency;
    final Retries retries;
    final DeliveryPolicy policy;
    final Set<Integer> accepted = new HashSet<>();
    final Set<Integer> deadLettered = new HashSet<>();
    final List<Long> requestTimes = new ArrayList<>();
    int attemptsSpent;
    long checks;
    long nowMs;

    private final Random random;
    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::atMs));
    private final TreeSet<Integer> ready = new TreeSet<>();
    private final int[] deliveryCounts;
    private final int keys;
    private int inFlight;
    private boolean isCheckAccepted;

    /**
     * @param keys record n has the key n modulo this, and waits for the previous record of its key
     */
    SimulatedWebhook(Random random, int records, int keys) {
        this.random = random;
        this.concurrency = 1 + random.nextInt(40);
        this.retries =
                new Retries(
                        List.of(0, 100, 5_000).get(random.nextInt(3)),
                        3_600_000,
                        2 + random.nextInt(9));
        this.policy = new DeliveryPolicy(concurrency);
        this.deliveryCounts = new int[records];
        this.keys = keys;
        for (int record = 0; record < Math.min(keys, records); record++) {
            ready.add(record);
        }
    }

    int unfinished() {
        return deliveryCounts.length - accepted.size() - deadLettered.size();
    }

    void runToEnd(IntFunction<AttemptOutcome> endpoint) {
        runFor(HOURS_MAX * 3_600_000, endpoint);
        assertThat(unfinished()).as("unfinished records").isZero();
    }

    void runFor(long durationMs, IntFunction<AttemptOutcome> endpoint) {
        long endMs = nowMs + durationMs;
        while (nowMs < endMs && unfinished() > 0) {
            if (policy.startCheck(nowMs)) {
                check(endpoint.apply(CHECK));
            }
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

    private void check(AttemptOutcome outcome) {
        assertThat(inFlight).isZero();
        checks++;
        isCheckAccepted = outcome == AttemptOutcome.DELIVERED;
        events.add(new Event(nowMs + 1, () -> policy.finishCheck(outcome, 0, nowMs)));
    }

    private void send(int record, IntFunction<AttemptOutcome> endpoint) {
        assertThat(++inFlight).isLessThanOrEqualTo(concurrency);
        Request request = policy.start(new WebhookRecordId(0, record), ++deliveryCounts[record]);
        AttemptOutcome outcome = endpoint.apply(record);
        requestTimes.add(nowMs);
        events.add(
                new Event(nowMs + 1 + random.nextInt(50), () -> finish(record, request, outcome)));
    }

    private void finish(int record, Request request, AttemptOutcome outcome) {
        inFlight--;
        Settlement verdict = policy.finish(request, outcome, 0, retries, nowMs);
        assertThat(verdict.action() == Action.ACCEPT)
                .as("accepted after %s", outcome)
                .isEqualTo(outcome == AttemptOutcome.DELIVERED);
        switch (verdict.action()) {
            case ACCEPT -> complete(record, accepted);
            case REJECT -> {
                if (deliveryCounts[record] != retries.attemptsMax()) {
                    assertThat(isCheckAccepted).as("an early rejection follows a check").isTrue();
                    isCheckAccepted = false;
                }
                attemptsSpent++;
                complete(record, deadLettered);
            }
            case RELEASE -> {
                attemptsSpent++;
                retry(record, retries.backoffMs() << (deliveryCounts[record] - 1));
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

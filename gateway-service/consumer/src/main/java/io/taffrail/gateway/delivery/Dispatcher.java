package io.taffrail.gateway.delivery;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory.Priority;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.kernel.runtime.RecordRate;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Sends the records of a webhook with one URL, as its {@link DeliveryPolicy} decides. */
public final class Dispatcher implements Dispatch {

    /** Requests are paced evenly. This makes up for a worker that wakes late. */
    static final long BURST_MS = 20;

    private static final long SLOW_NS = TimeUnit.SECONDS.toNanos(2);
    private static final Settlement POSTPONE = new Settlement(Action.RETURN, 250);

    /** The endpoint, the queue and the clock. No method blocks. */
    public interface Ports {
        /** A monotonic time. */
        long nowMs();

        Retries retries();

        /** In records per second; 0 for none. */
        default double rateLimit() {
            return 0;
        }

        /** Passes the result later, on the dispatcher's thread. */
        void send(Message message, Consumer<Attempt> onResult);

        void settle(Job job, Settlement verdict, @Nullable String reason);

        /** Reports the result of a request, before its record is settled. */
        default void onAttempt(WebhookDelivery delivery, Attempt attempt, boolean isLast) {}
    }

    private final DeliveryPolicy policy;
    private final long startWithinMs;
    private final DeliveryMemory.Account memory;
    private final Ports ports;
    private final RecordRate rate = new RecordRate(BURST_MS);
    private final Deque<WebhookDelivery> waiting = new ArrayDeque<>();
    private final Map<WebhookRecordId, WebhookDelivery> inFlight = new HashMap<>();
    private boolean hasFailedSlowly;

    /**
     * @param startWithinMs the maximum age of a lock when its request starts. The request must end
     *     and be settled within the lock, or the next record of its key could pass it
     * @param timeoutMs the timeout of a request
     */
    public Dispatcher(
            int concurrencyMax,
            long startWithinMs,
            long timeoutMs,
            DeliveryMemory.Account memory,
            Ports ports) {
        this.policy = new DeliveryPolicy(concurrencyMax, timeoutMs);
        this.startWithinMs = startWithinMs;
        this.memory = memory;
        this.ports = ports;
    }

    @Override
    public boolean isSlowed() {
        return policy.isSlowed();
    }

    @Override
    public long notBeforeMs() {
        return ports.rateLimit() == 0
                ? policy.notBeforeMs()
                : Math.max(policy.notBeforeMs(), rate.nextMs());
    }

    @Override
    public int wanted() {
        return policy.wanted(waiting.size(), ports.nowMs());
    }

    @Override
    public Priority priority() {
        if (policy.isHealthy()) {
            return Priority.HEALTHY;
        }
        return hasFailedSlowly ? Priority.HANGING : Priority.UNPROVEN;
    }

    @Override
    public void add(List<WebhookDelivery> deliveries) {
        waiting.addAll(deliveries);
    }

    @Override
    public void dispatch() {
        returnExpiring();
        long nowMs = ports.nowMs();
        double limit = ports.rateLimit();
        while (!waiting.isEmpty()
                && policy.mayStart(nowMs)
                && (limit == 0 || rate.available(limit, nowMs) > 0)) {
            // One request always starts, or bodies that fill the memory would never be sent.
            Reservation connection =
                    inFlight.isEmpty()
                            ? memory.takeAnyway(DeliveryMemory.REQUEST_BYTES)
                            : memory.take(DeliveryMemory.REQUEST_BYTES, priority());
            if (connection == null) {
                break;
            }
            send(waiting.removeFirst(), connection);
            if (limit > 0) {
                rate.spend(1, limit, nowMs);
            }
        }
    }

    @Override
    public void returnExpiring() {
        while (!waiting.isEmpty()
                && ports.nowMs() - waiting.getFirst().lockedMs() > startWithinMs) {
            settle(waiting.removeFirst(), Settlement.RETURN, null);
        }
    }

    @Override
    public void returnWaiting() {
        while (!waiting.isEmpty()) {
            settle(waiting.removeFirst(), Settlement.RETURN, null);
        }
    }

    @Override
    public void returnInFlight() {
        inFlight.values().forEach(delivery -> settle(delivery, Settlement.RETURN, null));
    }

    private void send(WebhookDelivery delivery, Reservation connection) {
        if (isInFlight(delivery)) {
            // A new leader has delivered it again, and its key must wait for the first request.
            memory.release(connection);
            settle(delivery, POSTPONE, null);
            return;
        }
        var request = policy.start(delivery.job().deliveryCount(), ports.nowMs());
        inFlight.put(delivery.record(), delivery);
        ports.send(
                delivery.message(),
                attempt -> {
                    memory.release(connection);
                    finish(delivery, request, attempt);
                });
    }

    private boolean isInFlight(WebhookDelivery delivery) {
        return inFlight.containsKey(delivery.record());
    }

    private void finish(WebhookDelivery delivery, DeliveryPolicy.Request request, Attempt attempt) {
        inFlight.remove(delivery.record());
        Settlement verdict = policy.finish(request, attempt, ports.retries(), ports.nowMs());
        boolean isDelivered = attempt.outcome() == AttemptOutcome.DELIVERED;
        boolean isRejected = verdict.action() == Action.REJECT;
        ports.onAttempt(delivery, attempt, isDelivered || isRejected);
        settle(delivery, verdict, isRejected ? attempt.problem() : null);
        hasFailedSlowly = !isDelivered && attempt.durationNs() >= SLOW_NS;
    }

    private void settle(WebhookDelivery delivery, Settlement verdict, @Nullable String reason) {
        memory.release(delivery.memory());
        ports.settle(delivery.job(), verdict, reason);
    }
}

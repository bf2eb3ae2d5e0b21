package io.taffrail.gateway.delivery;

import io.taffrail.gateway.delivery.DeliveryMemory.Priority;
import io.taffrail.gateway.delivery.DeliveryMemory.Reservation;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.kernel.runtime.RecordRate;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Sends each locked record to the target of its key, one request per target at a time. A record
 * that cannot be sent now returns to the queue, which keeps the later ones of its key in the log.
 * Slow requests have their own limit, so that they do not occupy the concurrency of the others.
 */
public final class TargetDispatcher implements Dispatch {

    /** How long a record waits for something that is about to happen. */
    static final long POSTPONEMENT_MS = 1_000;

    private static final long SLOW_MS = 1_000;
    private static final long KEY_BUSY_MS = 250;
    private static final long SWEEP_MS = 60_000;

    /** A returned record is read again, so it waits a second longer for each part of this size. */
    private static final int REREAD_BYTES = 64 * 1024;

    private static final long REREAD_MS_MAX = 10_000;

    /** The targets, the queue and the clock. No method blocks, and callbacks run on the thread. */
    public interface Ports {

        /** A monotonic time. */
        long nowMs();

        long wallMs();

        Retries retries();

        /** Of the whole webhook, in records per second; 0 for none. */
        double rateLimit();

        UUID topicId();

        /** Whether the id is that of the topic, or of the one that it was copied from. */
        boolean isOfTopic(UUID id);

        @Nullable Target target(String key);

        /** Whether a target of the key was deleted at or after that {@link #nowMs}. */
        boolean isDeletedSince(String key, long sinceMs);

        /**
         * @return cancels the request, whose result is still passed
         */
        Runnable send(Target target, Message message, Consumer<Attempt> onResult);

        /** Changes the target's stored health, unless it fails or the target has another URL. */
        void store(Target target, UnaryOperator<TargetHealth> change, Runnable onEnd);

        /** Rewinds the key to the records that its target has missed, and then forgets them. */
        void resume(String key, Runnable onEnd);

        /** Passes true only if the place is known to have no unfinished record. */
        void checkDrained(KeyPlace place, Consumer<Boolean> onResult);

        void settle(WebhookDelivery delivery, Settlement verdict);

        /** Reports the result of a request, before its record is settled. */
        void onAttempt(WebhookDelivery delivery, Attempt attempt);

        void onOmitted(WebhookRecordId record, Omission why);
    }

    private static final class Request {
        final WebhookDelivery delivery;
        final Target target;
        final long startMs;
        Runnable cancel = () -> {};
        boolean isCancelled;

        Request(WebhookDelivery delivery, Target target, long startMs) {
            this.delivery = delivery;
            this.target = target;
            this.startMs = startMs;
        }
    }

    private final int concurrency;
    private final long startWithinMs;
    private final DeliveryMemory.Account memory;
    private final Ports ports;
    private final RecordRate rate = new RecordRate(Dispatcher.BURST_MS);
    private final Deque<WebhookDelivery> waiting = new ArrayDeque<>();
    private final Map<String, Request> inFlight = new HashMap<>();

    /** The requests that count towards the concurrency, oldest first. */
    private final SequencedSet<Request> prompt = new LinkedHashSet<>();

    /** Only for the keys that need one. */
    private final Map<String, TargetPolicy> policies = new HashMap<>();

    /** The keys for which the ports are storing or checking something. */
    private final Set<String> busy = new HashSet<>();

    private final Map<String, Runnable> afterBusy = new HashMap<>();

    /** The memory of the requests that are not {@link #prompt}. */
    private long slowBytes;

    private long nextSweepMs = Long.MIN_VALUE;

    /**
     * @param startWithinMs as for {@link Dispatcher}
     */
    public TargetDispatcher(
            int concurrency, long startWithinMs, DeliveryMemory.Account memory, Ports ports) {
        this.concurrency = concurrency;
        this.startWithinMs = startWithinMs;
        this.memory = memory;
        this.ports = ports;
    }

    @Override
    public boolean isSlowed() {
        return false;
    }

    @Override
    public long notBeforeMs() {
        return ports.rateLimit() == 0 ? Long.MIN_VALUE : rate.nextMs();
    }

    @Override
    public int wanted() {
        int ahead = 2 * promptMax();
        return waiting.size() <= ahead / 2 ? ahead - waiting.size() : 0;
    }

    @Override
    public Priority priority() {
        return Priority.HEALTHY;
    }

    /** Their connections take a quarter of the memory. */
    private int promptMax() {
        return Math.clamp(memory.limitBytes() / 4 / DeliveryMemory.REQUEST_BYTES, 1, concurrency);
    }

    /**
     * Whether the record fits beside the slow requests, which get half of the memory.
     *
     * @param quarters how much of that half it may fill
     */
    private boolean hasSlowRoom(WebhookDelivery delivery, int quarters) {
        return slowBytes == 0
                || slowBytes + bytesOf(delivery) <= memory.limitBytes() / 8 * quarters;
    }

    private static long bytesOf(WebhookDelivery delivery) {
        return DeliveryMemory.REQUEST_BYTES + delivery.memory().bytes();
    }

    @Override
    public void add(List<WebhookDelivery> deliveries) {
        waiting.addAll(deliveries);
    }

    @Override
    public void dispatch() {
        returnExpiring();
        long nowMs = ports.nowMs();
        retireSlowRequests(nowMs);
        int promptMax = promptMax();
        double limit = ports.rateLimit();
        while (!waiting.isEmpty()
                && prompt.size() < promptMax
                && (limit == 0 || rate.available(limit, nowMs) > 0)) {
            // The bodies that wait must not keep the requests from starting.
            Reservation connection = memory.takeAnyway(DeliveryMemory.REQUEST_BYTES);
            if (!start(waiting.removeFirst(), connection, nowMs)) {
                memory.release(connection);
            } else if (limit > 0) {
                rate.spend(1, limit, nowMs);
            }
        }
        if (nowMs >= nextSweepMs) {
            nextSweepMs = nowMs + SWEEP_MS;
            policies.keySet().removeIf(key -> ports.target(key) == null);
        }
    }

    /** A request for which there is no room is repeated later, with its whole timeout. */
    private void retireSlowRequests(long nowMs) {
        while (!prompt.isEmpty() && nowMs - prompt.getFirst().startMs >= SLOW_MS) {
            Request request = prompt.removeFirst();
            if (hasSlowRoom(request.delivery, 4)) {
                slowBytes += bytesOf(request.delivery);
            } else {
                request.isCancelled = true;
                request.cancel.run();
            }
        }
    }

    /** Returns false if it has settled the record instead. */
    private boolean start(WebhookDelivery delivery, Reservation connection, long nowMs) {
        String key = Objects.requireNonNull(delivery.message().key());
        Target target = ports.target(key);
        if (target == null) {
            omit(delivery, Omission.NO_TARGET);
            return false;
        }
        if (ports.isDeletedSince(key, delivery.lockedMs())) {
            // Only the queue knows whether the deletion has finished the record.
            settle(delivery, Settlement.RETURN);
            return false;
        }
        if (target.health().isDisabled()
                && isEncodingKnown(delivery, target)
                && target.health().remembers(ports.topicId(), delivery.record())) {
            omit(delivery, Omission.TARGET_DISABLED);
            return false;
        }
        TargetPolicy policy = policies.computeIfAbsent(key, _ -> new TargetPolicy());
        long delayMs = delayMs(delivery, target, policy, nowMs);
        if (delayMs > 0) {
            settle(delivery, new Settlement(Action.RETURN, delayMs));
            return false;
        }
        policy.onStart(target, nowMs);
        var request = new Request(delivery, target, nowMs);
        inFlight.put(key, request);
        if (policy.isSlow) {
            slowBytes += bytesOf(delivery);
        } else {
            prompt.add(request);
        }
        request.cancel =
                ports.send(
                        target,
                        delivery.message(),
                        attempt -> {
                            memory.release(connection);
                            finish(request, attempt);
                        });
        return true;
    }

    /** How long the record must wait, or 0. It starts whatever the record waits for. */
    private long delayMs(WebhookDelivery delivery, Target target, TargetPolicy policy, long nowMs) {
        String key = target.key();
        TargetHealth health = target.health();
        if (inFlight.containsKey(key)) {
            // A new leader has delivered it again, or the key is in several partitions.
            return KEY_BUSY_MS;
        }
        if (!isEncodingKnown(delivery, target)) {
            store(target, now -> now.withEncoding(delivery.keyHash()));
            return KEY_BUSY_MS;
        }
        if (health.isDisabled()) {
            // The position must be stored before the record is finished.
            store(target, now -> remembering(now, delivery.record()));
            return POSTPONEMENT_MS;
        }
        if (health.missed() != null) {
            whenIdle(key, onEnd -> ports.resume(key, onEnd));
            return POSTPONEMENT_MS;
        }
        KeyPlace earlier = policy.backlog != null ? policy.backlog : health.backlog();
        if (earlier != null && !earlier.equals(delivery.place())) {
            checkDrained(target, policy, earlier);
            return policy.isFailing() ? 5 * POSTPONEMENT_MS : POSTPONEMENT_MS;
        }
        // Targets that hang leave room for those that are only slow, and both for new ones.
        if (policy.isSlow && !hasSlowRoom(delivery, policy.isFailing() ? 2 : 3)) {
            return policy.isFailing()
                    ? policy.backoffMs(target, ports.retries(), ports.wallMs())
                    : Math.min(
                            REREAD_MS_MAX,
                            POSTPONEMENT_MS * (1 + delivery.memory().bytes() / REREAD_BYTES));
        }
        return policy.waitMs(target, nowMs);
    }

    private static boolean isEncodingKnown(WebhookDelivery delivery, Target target) {
        return !delivery.isKeyEncoded() || target.health().encodings().contains(delivery.keyHash());
    }

    private TargetHealth remembering(TargetHealth health, WebhookRecordId record) {
        boolean isSameTopic = health.missed() != null && ports.isOfTopic(health.missed().topicId());
        return health.isDisabled()
                ? health.remembering(ports.topicId(), isSameTopic, record)
                : health;
    }

    private void checkDrained(Target target, TargetPolicy policy, KeyPlace place) {
        if (busy.contains(target.key())) {
            return;
        }
        whenIdle(
                target.key(),
                onEnd ->
                        ports.checkDrained(
                                place,
                                isDrained -> {
                                    onEnd.run();
                                    if (isDrained) {
                                        policy.backlog = null;
                                        store(target, now -> now.withBacklogIn(null));
                                    }
                                }));
    }

    private void finish(Request request, Attempt attempt) {
        String key = request.target.key();
        WebhookDelivery delivery = request.delivery;
        inFlight.remove(key);
        if (!prompt.remove(request) && !request.isCancelled) {
            slowBytes -= bytesOf(delivery);
        }
        TargetPolicy policy = policies.computeIfAbsent(key, _ -> new TargetPolicy());
        policy.isSlow = ports.nowMs() - request.startMs >= SLOW_MS;
        Target target = ports.target(key);
        boolean isDelivered = attempt.outcome() == AttemptOutcome.DELIVERED;
        if (isDelivered || !request.isCancelled) {
            ports.onAttempt(delivery, attempt);
        }
        if (isDelivered) {
            policy.onDelivered();
            if (target != null && (target.health().failure() != null || busy.contains(key))) {
                store(target, health -> health.isDisabled() ? health : health.with(null));
            }
            settle(delivery, Settlement.ACCEPT);
        } else if (target == null || request.isCancelled || isRepaired(request.target, target)) {
            settle(delivery, Settlement.RETURN);
        } else {
            TargetPolicy.Verdict verdict =
                    policy.onFailure(
                            target,
                            delivery.record(),
                            delivery.place(),
                            attempt,
                            ports.retries(),
                            ports.wallMs());
            if (verdict.change() != null) {
                store(target, verdict.change());
            }
            settle(delivery, new Settlement(Action.RETURN, verdict.delayMs()));
        }
        if (policy.isBlank()) {
            policies.remove(key);
        }
    }

    /** A failure says nothing about a definition that was changed during the request. */
    private static boolean isRepaired(Target before, Target now) {
        return !before.with(now.health()).equals(now);
    }

    private void store(Target target, UnaryOperator<TargetHealth> change) {
        whenIdle(target.key(), onEnd -> ports.store(target, change, onEnd));
    }

    /** Runs one task for a key at a time. Of those that have to wait, only the last runs. */
    private void whenIdle(String key, Consumer<Runnable> task) {
        if (!busy.add(key)) {
            afterBusy.put(key, () -> whenIdle(key, task));
            return;
        }
        task.accept(() -> {
            busy.remove(key);
            if (afterBusy.remove(key) instanceof Runnable next) {
                next.run();
            }
        });
    }

    @Override
    public void returnExpiring() {
        while (!waiting.isEmpty()
                && ports.nowMs() - waiting.getFirst().lockedMs() > startWithinMs) {
            settle(waiting.removeFirst(), Settlement.RETURN);
        }
    }

    @Override
    public void returnWaiting() {
        while (!waiting.isEmpty()) {
            settle(waiting.removeFirst(), Settlement.RETURN);
        }
    }

    @Override
    public void returnInFlight() {
        inFlight.values().forEach(request -> settle(request.delivery, Settlement.RETURN));
    }

    private void omit(WebhookDelivery delivery, Omission why) {
        ports.onOmitted(delivery.record(), why);
        settle(delivery, Settlement.PASS);
    }

    private void settle(WebhookDelivery delivery, Settlement verdict) {
        memory.release(delivery.memory());
        ports.settle(delivery, verdict);
    }
}

package io.taffrail.simulation.cluster;

import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.Dispatch;
import io.taffrail.gateway.delivery.KeyPlace;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.Omission;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetDispatcher;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.WebhookDelivery;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueKey;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A target for each key, behind the gateway's {@link TargetDispatcher}. Some fail or hang for a
 * while, or until their URL is changed. Others are disabled by status 410, and then resumed.
 */
final class SimTargets implements SimWebhook.Endpoints {

    private static final long MS = 1_000_000;
    private static final int HANGS = 0;

    private final SimWebhook webhook;
    private final SimWorld world;
    private final QueueLedger ledger;
    private final QueueKey queue;
    private final Random random;

    /** What the topic of targets has. It outlives the gateways. */
    private final Map<String, Target> stored = new TreeMap<>();

    private final Map<String, Outage> outages = new HashMap<>();

    private record Outage(int status, long endMs) {}

    SimTargets(
            SimWebhook webhook, SimWorld world, QueueLedger ledger, QueueKey queue, Random random) {
        this.webhook = webhook;
        this.world = world;
        this.ledger = ledger;
        this.queue = queue;
        this.random = random;
    }

    private long nowMs() {
        return world.scheduler().nowNs() / MS;
    }

    @Override
    public String keyOf(long offset) {
        String key = HexFormat.of().formatHex(Values.key(ledger.value(offset)));
        stored.computeIfAbsent(key, this::create);
        return key;
    }

    private Target create(String key) {
        String url = key + "/first";
        if (random.nextInt(3) == 0) {
            int status = List.of(HANGS, 400, 410, 429, 500).get(random.nextInt(5));
            boolean isMoved = random.nextBoolean();
            long durationMs = random.nextInt(6_000);
            outages.put(url, new Outage(status, isMoved ? Long.MAX_VALUE : nowMs() + durationMs));
            world.scheduler()
                    .after(durationMs * MS, () -> repair(key, isMoved ? key + "/second" : url));
        }
        return target(key, url, random.nextInt(10) == 0 ? 20 : 0, TargetHealth.GOOD);
    }

    private static Target target(String key, String url, double rateLimit, TargetHealth health) {
        return new Target(key, url, List.of(), List.of(), Map.of(), rateLimit, health);
    }

    /** As a user's PUT, which is repeated until the target has what it missed. */
    private void repair(String key, String url) {
        Target before = Objects.requireNonNull(stored.get(key));
        stored.put(key, target(key, url, before.rateLimit(), before.health().enabled()));
        rewindMissed(new SimProcess(world.scheduler()), key, () -> {});
        world.scheduler().after(1_000 * MS, () -> repair(key, url));
    }

    private void rewindMissed(SimProcess process, String key, Runnable onEnd) {
        TargetHealth health = Objects.requireNonNull(stored.get(key)).health();
        if (health.isDisabled() || !(health.missed() instanceof TargetHealth.Missed missed)) {
            process.after(1, onEnd);
            return;
        }
        var hash = KeyHash.of(ByteBuffer.wrap(HexFormat.of().parseHex(key)));
        var from =
                Item.ofKey(
                        queue.partition(),
                        missed.offsets().getOrDefault(queue.partition(), -1L),
                        hash);
        var _ =
                webhook.execute(
                                process,
                                QueueCommand.of(
                                        SimWorker.GROUP,
                                        queue.topicId(),
                                        Action.REWIND,
                                        List.of(from)))
                        .thenAccept(result -> {
                            if (result.error() == null) {
                                change(
                                        key,
                                        now ->
                                                !now.isDisabled() && missed.equals(now.missed())
                                                        ? now.withoutMissed()
                                                        : now);
                            }
                            process.after(1, onEnd);
                        });
    }

    private void change(String key, UnaryOperator<TargetHealth> change) {
        stored.computeIfPresent(key, (_, now) -> now.with(change.apply(now.health())));
    }

    @Override
    public boolean isSettled() {
        return stored.values().stream().allMatch(each -> each.health().missed() == null);
    }

    @Override
    public Dispatch dispatcher(
            SimWebhook.Gateway gateway, int concurrency, DeliveryMemory.Account memory) {
        return new TargetDispatcher(
                concurrency, SimWebhook.START_WITHIN_MS, memory, new Ports(gateway));
    }

    private Attempt respond(Target target, Message message) {
        long offset = Objects.requireNonNull(message.record()).offset();
        if (!target.url().startsWith(keyOf(offset) + "/")) {
            ledger.fail("offset %d is sent to %s, which has another key", offset, target.url());
        }
        int status =
                outages.get(target.url()) instanceof Outage outage && nowMs() < outage.endMs
                        ? outage.status
                        : 204;
        if (status == 204) {
            ledger.processedInOrder(offset);
        }
        return new Attempt(
                message.id(),
                message.record(),
                nowMs(),
                (status == HANGS ? SimEndpoint.TIMEOUT_MS : 1 + random.nextInt(10)) * MS,
                status == HANGS ? AttemptOutcome.OVERLOADED : AttemptOutcome.ofStatus(status),
                status == HANGS ? null : status,
                status == HANGS ? "no response" : null,
                "",
                0);
    }

    private final class Ports implements TargetDispatcher.Ports {

        private final SimWebhook.Gateway gateway;
        private final Set<String> inFlight = new HashSet<>();

        Ports(SimWebhook.Gateway gateway) {
            this.gateway = gateway;
        }

        @Override
        public long nowMs() {
            return SimTargets.this.nowMs();
        }

        @Override
        public long wallMs() {
            return nowMs();
        }

        @Override
        public Retries retries() {
            return new Retries(50, 2_000, ledger.deliveryLimit());
        }

        @Override
        public double rateLimit() {
            return 0;
        }

        @Override
        public UUID topicId() {
            return queue.topicId();
        }

        @Override
        public boolean isOfTopic(UUID id) {
            return id.equals(queue.topicId());
        }

        @Override
        public @Nullable Target target(String key) {
            return stored.get(key);
        }

        @Override
        public boolean isDeletedSince(String key, long sinceMs) {
            return false;
        }

        @Override
        public Runnable send(Target target, Message message, Consumer<Attempt> onResult) {
            Violation.require(inFlight.add(target.key()), "a target gets two requests at once");
            Attempt attempt = respond(target, message);
            gateway.process.after(
                    attempt.durationNs(),
                    () -> {
                        inFlight.remove(target.key());
                        onResult.accept(attempt);
                        gateway.step();
                    });
            return () -> {};
        }

        @Override
        public void store(Target target, UnaryOperator<TargetHealth> change, Runnable onEnd) {
            gateway.process.after(
                    1 + random.nextLong(300 * MS),
                    () -> {
                        if (random.nextInt(4) > 0
                                && Objects.requireNonNull(stored.get(target.key()))
                                        .url()
                                        .equals(target.url())) {
                            change(target.key(), change);
                        }
                        onEnd.run();
                    });
        }

        @Override
        public void resume(String key, Runnable onEnd) {
            rewindMissed(gateway.process, key, onEnd);
        }

        @Override
        public void checkDrained(KeyPlace place, Consumer<Boolean> onResult) {
            ledger.fail(
                    "a key of partition %d waits for partition %d",
                    queue.partition(), place.partition());
        }

        @Override
        public void settle(WebhookDelivery delivery, Settlement verdict) {
            Violation.require(
                    verdict.action() != Action.RELEASE && verdict.action() != Action.REJECT,
                    "a target's failure spends an attempt");
            gateway.settle(delivery.job(), verdict, null);
        }

        @Override
        public void onAttempt(WebhookDelivery delivery, Attempt attempt) {}

        @Override
        public void onOmitted(WebhookRecordId record, Omission why) {
            Violation.require(why == Omission.TARGET_DISABLED, "a record's target is not found");
        }
    }
}

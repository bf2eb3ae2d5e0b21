package io.taffrail.simulation.cluster;

import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.Dispatch;
import io.taffrail.gateway.delivery.Dispatcher;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.kernel.runtime.Retries;
import io.taffrail.protocol.wire.QueueCommand.Action;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A webhook's one endpoint, behind the {@link Dispatcher}. It checks each request and settlement.
 */
final class SimUrl implements SimWebhook.Endpoints {

    private static final long MS = 1_000_000;

    private final SimWorld world;
    private final QueueLedger ledger;
    private final SimEndpoint endpoint;

    SimUrl(SimWorld world, QueueLedger ledger, SimEndpoint endpoint) {
        this.world = world;
        this.ledger = ledger;
        this.endpoint = endpoint;
    }

    @Override
    public Dispatch dispatcher(
            SimWebhook.Gateway gateway, int concurrency, DeliveryMemory.Account memory) {
        return new Dispatcher(
                concurrency,
                SimWebhook.START_WITHIN_MS,
                SimEndpoint.TIMEOUT_MS,
                memory,
                new Ports(gateway, concurrency));
    }

    @Override
    public @Nullable String keyOf(long offset) {
        return null;
    }

    @Override
    public void onLocked(long offset, int deliveryCount, long sentNs) {
        ledger.delivered(offset, deliveryCount, sentNs);
    }

    private final class Ports implements Dispatcher.Ports {

        private final SimWebhook.Gateway gateway;
        private final int concurrency;
        private final TreeSet<Long> inFlight = new TreeSet<>();
        private final TreeSet<Long> accepted = new TreeSet<>();
        private long retryAtMs;

        Ports(SimWebhook.Gateway gateway, int concurrency) {
            this.gateway = gateway;
            this.concurrency = concurrency;
        }

        @Override
        public long nowMs() {
            return world.scheduler().nowNs() / MS;
        }

        @Override
        public Retries retries() {
            return new Retries(50, 1_000, ledger.deliveryLimit());
        }

        @Override
        public void send(Message message, Consumer<Attempt> onResult) {
            Violation.require(nowMs() >= retryAtMs, "a request ignores Retry-After");
            Violation.require(inFlight.size() < concurrency, "a request exceeds the concurrency");
            Attempt attempt = endpoint.respond(message, nowMs());
            if (message.record() != null) {
                track(message.record().offset(), attempt);
            }
            gateway.process.after(
                    attempt.durationNs() + 1,
                    () -> {
                        retryAtMs = Math.max(retryAtMs, nowMs() + attempt.retryAfterMs());
                        onResult.accept(attempt);
                        gateway.step();
                    });
        }

        private void track(long offset, Attempt attempt) {
            // A new leader cannot make a key wait for a record that compaction has removed.
            var excluding = world.isCompacted() ? inFlight.tailSet(offset) : inFlight;
            if (excluding.stream().anyMatch(other -> ledger.areOrdered(offset, other))) {
                ledger.fail("offset %d is sent during another request for its key", offset);
            }
            if (accepted.tailSet(offset, false).stream()
                    .anyMatch(later -> ledger.areOrdered(offset, later))) {
                ledger.fail("offset %d is sent after a later record of its key", offset);
            }
            if (!accepted.contains(offset)
                    && nowMs() + SimEndpoint.TIMEOUT_MS
                            > gateway.lockEndsMs.getOrDefault(offset, 0L)) {
                ledger.fail("the request for offset %d can outlast its lock", offset);
            }
            if (attempt.outcome() == AttemptOutcome.DELIVERED) {
                accepted.add(offset);
            }
            inFlight.add(offset);
            world.scheduler().after(attempt.durationNs(), () -> inFlight.remove(offset));
        }

        @Override
        public void settle(Job job, Settlement verdict, @Nullable String reason) {
            Action action = verdict.action();
            if ((action == Action.RELEASE || action == Action.REJECT)
                    && !endpoint.isBad(job.offset())) {
                ledger.fail("the outage causes a %s of offset %d", action, job.offset());
            }
            gateway.settle(job, verdict, reason);
        }
    }
}

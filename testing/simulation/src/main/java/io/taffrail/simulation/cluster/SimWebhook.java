package io.taffrail.simulation.cluster;

import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.gateway.clusterclient.Received.Job;
import io.taffrail.gateway.delivery.DeliveryMemory;
import io.taffrail.gateway.delivery.DeliveryPolicy.Settlement;
import io.taffrail.gateway.delivery.Dispatch;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.gateway.delivery.WebhookDelivery;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Runs the gateway's {@link Dispatch} in a process that is paused, killed and replaced. */
final class SimWebhook implements QueueSimulation.Worker {
    private static final long MS = 1_000_000;
    static final long START_WITHIN_MS = 700;
    private static final long LOCK_MS = START_WITHIN_MS + SimEndpoint.TIMEOUT_MS + 300;
    private static final long TICK_MS = 50;
    private static final Rejection NO_RESPONSE =
            new Rejection(ErrorCode.NETWORK_EXCEPTION, "no response");

    private final SimWorld world;
    private final SimQueues queues;
    private final QueueLedger ledger;
    private final QueueKey key;
    private final int address;
    private final Random random;
    private final int concurrency;
    private Endpoints endpoints;

    /** The receivers, and the checks of what they get. */
    interface Endpoints {

        Dispatch dispatcher(Gateway gateway, int concurrency, DeliveryMemory.Account memory);

        /** The key of the record's target, or null. */
        @Nullable String keyOf(long offset);

        default void onLocked(long offset, int deliveryCount, long sentNs) {}

        /** False while finished records will be delivered again. */
        default boolean isSettled() {
            return true;
        }
    }

    SimWebhook(
            SimWorld world,
            SimQueues queues,
            QueueLedger ledger,
            QueueKey key,
            int address,
            Random random) {
        this.world = world;
        this.queues = queues;
        this.ledger = ledger;
        this.key = key;
        this.address = address;
        this.random = random;
        this.concurrency = 1 + random.nextInt(12);
        this.endpoints =
                new SimUrl(
                        world,
                        ledger,
                        new SimEndpoint(ledger, random, world.scheduler().nowNs() / MS));
    }

    static SimWebhook withTargets(
            SimWorld world,
            SimQueues queues,
            QueueLedger ledger,
            QueueKey key,
            int address,
            Random random) {
        var webhook = new SimWebhook(world, queues, ledger, key, address, random);
        webhook.endpoints = new SimTargets(webhook, world, ledger, key, random);
        return webhook;
    }

    @Override
    public void fetch() {
        start(random.nextInt(3));
    }

    private void start(int kills) {
        var gateway = new Gateway();
        gateway.tick();
        long pauseNs = random.nextLong(6_000 * MS);
        world.scheduler().after(pauseNs, gateway.process::pause);
        world.scheduler().after(pauseNs + 1 + random.nextLong(3_000 * MS), gateway.process::resume);
        if (kills > 0) {
            world.scheduler()
                    .after(
                            random.nextLong(8_000 * MS),
                            () -> {
                                gateway.process.kill();
                                start(kills - 1);
                            });
        }
    }

    @Override
    public CompletableFuture<QueueResult> describe() {
        // The caller polls, and draining waits for the retry delays.
        var process = new SimProcess(world.scheduler());
        var due = new CompletableFuture<QueueCommand>();
        process.after(
                TICK_MS * MS,
                () ->
                        due.complete(
                                QueueCommand.of(
                                        SimWorker.GROUP,
                                        key.topicId(),
                                        Action.DESCRIBE,
                                        List.of(Item.of(key.partition())))));
        return due.thenCompose(command ->
                endpoints.isSettled()
                        ? execute(process, command)
                                .thenApply(
                                        result -> endpoints.isSettled() ? result : QueueResult.DONE)
                        : CompletableFuture.completedFuture(QueueResult.DONE));
    }

    CompletableFuture<QueueResult> execute(SimProcess caller, QueueCommand command) {
        return queues.call(
                address,
                caller,
                leader(),
                QueueResult.failed(NO_RESPONSE),
                (_, there) -> there.execute(command).thenApply(List::getFirst));
    }

    private int leader() {
        PartitionImage partition =
                world.controllers().image().partition(key.topicId(), key.partition());
        return partition == null ? -1 : partition.leader();
    }

    /** One process of the webhook's gateway. */
    final class Gateway {
        final SimProcess process = new SimProcess(world.scheduler());
        private final DeliveryMemory.Account memory = new DeliveryMemory(64 << 20).open();
        private final Dispatch dispatcher = endpoints.dispatcher(this, concurrency, memory);
        final Map<Long, Long> lockEndsMs = new HashMap<>();
        private boolean isReceiving;

        void tick() {
            step();
            process.after(TICK_MS * MS, this::tick);
        }

        void step() {
            dispatcher.dispatch();
            if (!isReceiving && dispatcher.wanted() > 0) {
                receive();
            }
        }

        private void receive() {
            isReceiving = true;
            long token = random.nextLong();
            long sentNs = world.scheduler().nowNs();
            var demand =
                    new AcquireOptions(
                            QueueCommand.holder(token),
                            dispatcher.wanted(),
                            true,
                            1 << 12,
                            LOCK_MS);
            var response =
                    queues.call(
                            address,
                            process,
                            leader(),
                            List.<QueueFetch.Result>of(),
                            (incarnation, there) -> {
                                var fetch = new QueueFetch(there, demand, true);
                                incarnation.process().after(200 * MS, fetch::expire);
                                return fetch.begin(List.of(key));
                            });
            var _ =
                    response.thenAccept(results ->
                            process.after(
                                    0,
                                    () -> {
                                        isReceiving = false;
                                        results.forEach(result -> add(result, token, sentNs));
                                        dispatcher.dispatch();
                                    }));
        }

        private void add(QueueFetch.Result result, long token, long sentNs) {
            if (result.delivery() == null) {
                return;
            }
            for (var range : result.delivery().acquired().ranges()) {
                for (long offset = range.first(); offset <= range.last(); offset++) {
                    endpoints.onLocked(offset, range.deliveryCount(), sentNs);
                    lockEndsMs.put(offset, sentNs / MS + LOCK_MS);
                    var record = new WebhookRecordId(key.partition(), offset);
                    var job =
                            new Job(
                                    Long.toString(token),
                                    key.partition(),
                                    offset,
                                    range.deliveryCount());
                    var message =
                            new Message(
                                    "msg_" + offset,
                                    record,
                                    endpoints.keyOf(offset),
                                    Message.JSON,
                                    List.of(),
                                    new byte[0]);
                    var reserved = Objects.requireNonNull(memory.take(100, dispatcher.priority()));
                    dispatcher.add(
                            List.of(
                                    new WebhookDelivery(
                                            job, record, message, sentNs / MS, reserved)));
                }
            }
        }

        void settle(Job job, Settlement verdict, @Nullable String reason) {
            Action action = verdict.action();
            var item = new Item(key.partition(), job.offset(), Long.parseLong(job.receipt()));
            var _ =
                    execute(
                            process,
                            new QueueCommand(
                                    SimWorker.GROUP,
                                    key.topicId(),
                                    action,
                                    verdict.delayMs(),
                                    reason,
                                    List.of(item)));
        }
    }
}

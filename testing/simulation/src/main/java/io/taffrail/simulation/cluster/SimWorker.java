package io.taffrail.simulation.cluster;

import io.taffrail.broker.queue.QueueFetch;
import io.taffrail.broker.queue.state.AcquireOptions;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.protocol.wire.QueueCommand;
import io.taffrail.protocol.wire.QueueCommand.Action;
import io.taffrail.protocol.wire.QueueCommand.Item;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * A worker with possibly outdated metadata. It accepts, releases, rejects, renews and abandons
 * records.
 */
final class SimWorker implements QueueSimulation.Worker {

    static final String GROUP = "workers";

    private static final long MS = 1_000_000;
    private static final long LOCK_MS = 600;

    private final SimWorld world;
    private final SimQueues queues;
    private final QueueLedger ledger;
    private final QueueKey key;
    private final int address;
    private final Random random;
    private final SimProcess process;
    private int leader = -1;

    SimWorker(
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
        this.process = new SimProcess(world.scheduler());
    }

    @Override
    public void fetch() {
        long token = random.nextLong();
        long sentNs = world.scheduler().nowNs();
        var demand =
                new AcquireOptions(
                        QueueCommand.holder(token),
                        1 + random.nextInt(6),
                        random.nextBoolean(),
                        1 << 10,
                        LOCK_MS);
        int from = leader;
        var timeout =
                List.of(
                        new QueueFetch.Result(
                                key,
                                null,
                                new Rejection(ErrorCode.NETWORK_EXCEPTION, "no response")));
        var unused =
                queues.call(
                                address,
                                process,
                                from,
                                timeout,
                                (incarnation, there) -> {
                                    var fetch = new QueueFetch(there, demand, true);
                                    incarnation.process().after(100 * MS, fetch::expire);
                                    return fetch.begin(List.of(key));
                                })
                        .thenAccept(results ->
                                process.after(
                                        0,
                                        () -> {
                                            for (QueueFetch.Result result : results) {
                                                if (result.delivery() == null) {
                                                    findLeader();
                                                } else {
                                                    result.delivery()
                                                            .acquired()
                                                            .ranges()
                                                            .forEach(range ->
                                                                    LongStream.rangeClosed(
                                                                                    range.first(),
                                                                                    range.last())
                                                                            .forEach(offset -> {
                                                                                ledger.delivered(
                                                                                        offset,
                                                                                        range
                                                                                                .deliveryCount(),
                                                                                        sentNs);
                                                                                process.after(
                                                                                        random
                                                                                                .nextLong(
                                                                                                        20
                                                                                                                * MS),
                                                                                        () ->
                                                                                                work(
                                                                                                        from,
                                                                                                        offset,
                                                                                                        token));
                                                                            }));
                                                }
                                            }
                                            process.after(
                                                    1 + random.nextLong(40 * MS), this::fetch);
                                        }));
    }

    private void findLeader() {
        SimBrokerIncarnation broker =
                world.brokers().get(random.nextInt(world.brokers().size())).incarnation();
        PartitionImage known =
                broker == null
                        ? null
                        : broker.link().image().partition(key.topicId(), key.partition());
        leader = known == null ? -1 : known.leader();
    }

    private void work(int broker, long offset, long token) {
        boolean isPoison = Values.number(ledger.value(offset)) % 13 == 5;
        switch (isPoison ? (int) (offset % 2) : random.nextInt(30)) {
            case 0, 2 -> settle(broker, offset, token, Action.RELEASE, _ -> {});
            case 1 ->
                    settle(
                            broker,
                            offset,
                            token,
                            Action.REJECT,
                            _ -> ledger.confirmed(offset, "its rejection was confirmed"));
            case 3 -> {}
            case 4 -> settle(broker, offset, token, Action.RENEW, _ -> work(broker, offset, token));
            case 5 ->
                    settle(
                            broker,
                            offset,
                            ~token,
                            Action.RETURN,
                            _ -> ledger.fail("a wrong token settles offset %d", offset));
            default -> {
                ledger.processed(offset);
                settle(
                        broker,
                        offset,
                        token,
                        Action.ACCEPT,
                        _ -> ledger.confirmed(offset, "its acknowledgement was confirmed"));
            }
        }
    }

    private void settle(
            int broker, long offset, long token, Action action, Consumer<QueueResult> onSuccess) {
        var unused =
                send(broker, action, new Item(key.partition(), offset, token))
                        .thenAccept(result -> {
                            if (result.error() == null) {
                                onSuccess.accept(result);
                            }
                        });
    }

    private CompletableFuture<QueueResult> send(int broker, Action action, Item item) {
        return queues.call(
                address,
                process,
                broker,
                QueueResult.failed(ErrorCode.NETWORK_EXCEPTION, "no response"),
                (_, there) ->
                        there.execute(QueueCommand.of(GROUP, key.topicId(), action, List.of(item)))
                                .thenApply(List::getFirst));
    }

    @Override
    public CompletableFuture<QueueResult> describe() {
        return send(leader, Action.DESCRIBE, Item.of(key.partition()));
    }
}

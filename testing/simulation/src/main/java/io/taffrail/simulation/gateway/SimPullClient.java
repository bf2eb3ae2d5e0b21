package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.consume.PullBatch;
import io.taffrail.gateway.consume.PullConsumer;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.consume.PullOptions;
import io.taffrail.gateway.consume.PullRejectedException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.stream.ResumeToken;
import io.taffrail.gateway.stream.StartPosition;
import io.taffrail.kernel.runtime.Sleeper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/** A REST consumer that loses responses, closes polls, stalls, and abandons its instance. */
final class SimPullClient {
    private final MemberSimulation run;
    private final Random random;

    SimPullClient(MemberSimulation run, Random random) {
        this.run = run;
        this.random = random;
        run.cluster.scheduler.after(random.nextInt(1_500) * SimDeployment.MS, this::connect);
    }

    private void connect() {
        if (run.areClientsAway()) {
            run.cluster.scheduler.after(300 * SimDeployment.MS, this::connect);
            return;
        }
        SimGateway gateway = run.cluster.anyGateway();
        Sleeper threads = run.threads.of(gateway.process);
        var consumers =
                new PullConsumers(
                        run.services(gateway, new SimMemberCalls(run.cluster, gateway)),
                        new PullLimits(1, Long.MAX_VALUE, 0));
        var ended = new CompletableFuture<Void>();
        threads.start(() -> {
            try {
                consume(consumers, threads);
            } catch (PullRejectedException e) {
                // The client starts again with a new instance.
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
            ended.complete(null);
            threads.sleep(random.nextInt(2_000));
            consumers.tick();
        });
        reconnectAfter(gateway, ended);
    }

    private void reconnectAfter(SimGateway gateway, CompletableFuture<Void> ended) {
        run.cluster.scheduler.after(
                300 * SimDeployment.MS,
                () -> {
                    if (ended.isDone() || !gateway.process.isAlive()) {
                        connect();
                    } else {
                        reconnectAfter(gateway, ended);
                    }
                });
    }

    private void consume(PullConsumers consumers, Sleeper threads) throws InterruptedException {
        boolean isAutomatic = random.nextBoolean();
        var options =
                new PullOptions(
                        DataFormat.LONG,
                        // After a purge, latest would skip records by design.
                        run.from() instanceof StartPosition.Latest && !run.purges
                                ? PullOptions.Reset.LATEST
                                : PullOptions.Reset.EARLIEST,
                        isAutomatic,
                        1,
                        0,
                        PullOptions.Offsets.OF_NEXT,
                        Isolation.COMMITTED);
        PullConsumer consumer =
                consumers.create(CallerAccess.unlimited(), MemberSimulation.GROUP, "me", options);
        consumer.subscribe(List.of(MemberSimulation.TOPIC));
        long number = 1;
        boolean knowsNumber = true;
        var checker = new DeliveryChecker(run);
        while (!run.misbehaves(random, 0.02) && !run.areClientsAway()) {
            boolean isProcessed = false;
            try (PullBatch batch =
                    consumer.poll(
                            0,
                            run.haveFaultsEnded()
                                    ? 1 << 20
                                    : MemberSimulation.logUniform(random, 1, 1 << 20),
                            knowsNumber ? number : null,
                            () -> false)) {
                number = batch.number();
                if (run.misbehaves(random, 0.1)) {
                    consumer.unsent(batch);
                    number++;
                } else if (!run.misbehaves(random, 0.2)) {
                    process(batch, checker);
                    isProcessed = true;
                    number++;
                    if (!isAutomatic || random.nextInt(4) == 0) {
                        var offsets = consumer.delivered();
                        while (run.areClientsStalled()) {
                            threads.sleep(100);
                        }
                        consumer.commit(offsets, Map.of());
                    }
                }
            }
            threads.sleep(
                    run.misbehaves(random, 0.03)
                            ? random.nextInt(8_000)
                            : 20 + random.nextInt(150));
            knowsNumber = !isProcessed || !run.misbehaves(random, 0.1);
            if (!knowsNumber) {
                abandonPoll(consumer);
            }
        }
    }

    /** The client closes the connection while the poll fetches, and does not repeat the poll. */
    private void abandonPoll(PullConsumer consumer) throws InterruptedException {
        var checks = new AtomicInteger();
        try {
            consumer.poll(0, 1 << 20, null, () -> checks.getAndIncrement() > 0).close();
        } catch (PullRejectedException e) {
            // No client receives the response.
        }
    }

    private void process(PullBatch batch, DeliveryChecker checker) {
        var body = new ByteArrayOutputStream();
        try {
            batch.writeTo(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SimSocket.parse(body.toString(StandardCharsets.UTF_8), new ResumeToken(Map.of()))
                .forEach(record -> {
                    checker.checkNotPurged(record.partition(), record.offset());
                    run.ledger.consumed(record.value());
                });
    }
}

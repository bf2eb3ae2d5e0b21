package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.consume.PullBatch;
import io.taffrail.gateway.consume.PullConsumer;
import io.taffrail.gateway.consume.PullConsumers;
import io.taffrail.gateway.consume.PullLimits;
import io.taffrail.gateway.consume.PullOptions;
import io.taffrail.gateway.consume.PullRefused;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.link.Isolation;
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

/** A REST consumer that loses responses, stalls, and abandons its instance. */
final class SimPullClient {
    private final MemberSimulation run;
    private final Random random;

    SimPullClient(MemberSimulation run, Random random) {
        this.run = run;
        this.random = random;
        run.cluster.scheduler.after(random.nextInt(1_500) * SimDeployment.MS, this::connect);
    }

    private void connect() {
        SimGateway gateway = run.cluster.anyGateway();
        Sleeper threads = run.threads.of(gateway.process);
        var consumers =
                new PullConsumers(
                        run.services(gateway, new SimMemberCalls(run.cluster, gateway, run.ledger)),
                        new PullLimits(1, Long.MAX_VALUE, 0));
        var ended = new CompletableFuture<Void>();
        threads.start(() -> {
            try {
                consume(consumers, threads);
            } catch (PullRefused e) {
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
                        run.from() instanceof StartPosition.Latest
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
        while (!run.happens(random, 0.02)) {
            try (PullBatch batch = consumer.poll(0, 1 + random.nextInt(3_000), number)) {
                if (run.happens(random, 0.1)) {
                    consumer.unsent(batch);
                    number++;
                } else if (!run.happens(random, 0.2)) {
                    process(batch);
                    number++;
                    if (!isAutomatic || random.nextInt(4) == 0) {
                        consumer.commit(consumer.delivered(), Map.of());
                    }
                }
            }
            threads.sleep(
                    run.happens(random, 0.03) ? random.nextInt(8_000) : 20 + random.nextInt(150));
        }
    }

    private void process(PullBatch batch) {
        var body = new ByteArrayOutputStream();
        try {
            batch.writeTo(body);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        SimSocket.parse(body.toString(StandardCharsets.UTF_8), new ResumeToken(Map.of()))
                .forEach(record -> run.ledger.consumed(record.value()));
    }
}

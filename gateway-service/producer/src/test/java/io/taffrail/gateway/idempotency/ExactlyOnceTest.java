package io.taffrail.gateway.idempotency;

import static io.taffrail.gateway.idempotency.Gateways.FIRST;
import static io.taffrail.gateway.idempotency.Gateways.ORDERS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryTransactions.Committed;
import io.taffrail.gateway.idempotency.IdempotentWrites.Written;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.TopicRecord;
import io.taffrail.gateway.transaction.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Clients retry until they get a response, while gateways are killed between any two steps, keys
 * change owners, and requests and responses are lost.
 */
@Tag("slow")
class ExactlyOnceTest {

    private static final int GATEWAYS = 3;
    private static final int SHARDS = 3;
    private static final int CLIENTS = 120;
    private static final int PATIENCE_MS = 4_000;
    private static final int TRANSACTION_TIMEOUT_MS = 7_000;

    /** Sends one record with one key until it gets the record's position. */
    private static final class Client {
        final String key;
        final Gateways gateways;
        final VirtualTime.SteppedLoop loop;
        final Random random;
        final List<Long> offsets = new ArrayList<>();
        private int attempt;

        Client(String key, Gateways gateways, VirtualTime.SteppedLoop loop, Random random) {
            this.key = key;
            this.gateways = gateways;
            this.loop = loop;
            this.random = random;
        }

        boolean isDone() {
            return offsets.size() == 2;
        }

        void send() {
            int present = ++attempt;
            List<Integer> running = gateways.running();
            if (running.isEmpty()) {
                loop.schedule(50, this::send);
                return;
            }
            gateways.gateway(running.get(random.nextInt(running.size())))
                    .writes
                    .write(Gateways.key(key, "x"), write())
                    .thenAccept(response -> loop.execute(() -> take(present, response)));
            loop.schedule(PATIENCE_MS, () -> again(present));
        }

        /** Every third write has two topics, and so is a transaction. */
        private AtomicWrite write() {
            List<TopicRecord> records = new ArrayList<>(Gateways.order(key).records());
            if (key.hashCode() % 3 == 0) {
                records.add(new TopicRecord("copies", records.getFirst().record()));
            }
            return new AtomicWrite(records, Map.of());
        }

        private void take(int of, CallResult<Written> response) {
            if (response instanceof CallResult.Success<Written>(Written written)) {
                if (!isDone()) {
                    offsets.add(written.places().offset(0));
                    // Retries as if the first response had been lost.
                    again(attempt);
                }
            } else {
                loop.schedule(random.nextInt(100), () -> again(of));
            }
        }

        private void again(int of) {
            if (of == attempt && !isDone()) {
                send();
            }
        }
    }

    static LongStream seeds() {
        Long one = Long.getLong("seed");
        return one == null
                ? LongStream.rangeClosed(1, Long.getLong("seeds", 20))
                : LongStream.of(one);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachRecordIsWrittenOnceAtTheReportedPosition(long seed) {
        var random = new Random(seed);
        try (var gateways = new Gateways(random, 0.1)) {
            gateways.cluster.addTopic("copies", 1);
            if (seed % 5 != 0) {
                gateways.addKeyPartitions();
            }
            for (int i = 0; i < GATEWAYS; i++) {
                gateways.start(FIRST + i);
            }
            for (int shard = 0; shard < SHARDS; shard++) {
                gateways.assign(shard, FIRST + shard);
            }
            var loop = gateways.time.new SteppedLoop();
            timeOutLater(gateways, loop);
            List<Client> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                var client = new Client("k" + i, gateways, loop, random);
                clients.add(client);
                loop.schedule(random.nextInt(3_000), client::send);
            }
            for (int disturbance = 0; disturbance < 12; disturbance++) {
                for (int steps = random.nextInt(3_000); steps > 0; steps--) {
                    gateways.time.step();
                }
                disturb(gateways, random);
            }
            gateways.network.heal();
            gateways.time.runUntil(() -> clients.stream().allMatch(Client::isDone));

            Map<String, List<Committed>> written =
                    gateways.transactions.committed(ORDERS).stream()
                            .collect(Collectors.groupingBy(Committed::key));
            for (Client client : clients) {
                assertThat(written.get(client.key))
                        .as("seed %d, %s", seed, client.key)
                        .singleElement()
                        .satisfies(record ->
                                assertThat(client.offsets)
                                        .containsExactly(record.offset(), record.offset()));
            }
        }
    }

    /** A killed gateway may leave the transaction of a spare id open. */
    private static void timeOutLater(Gateways gateways, VirtualTime.SteppedLoop loop) {
        loop.schedule(
                TRANSACTION_TIMEOUT_MS,
                () -> {
                    gateways.transactions.timeOutAll();
                    timeOutLater(gateways, loop);
                });
    }

    private static void disturb(Gateways gateways, Random random) {
        int gateway = FIRST + random.nextInt(GATEWAYS);
        boolean isRunning = gateways.gateway(gateway) != null;
        if (!isRunning) {
            gateways.start(gateway);
        } else if (random.nextBoolean()) {
            gateways.kill(gateway);
        }
        List<Integer> running = gateways.running();
        for (int shard = 0; shard < SHARDS && !running.isEmpty(); shard++) {
            if (random.nextBoolean()) {
                gateways.assign(shard, running.get(random.nextInt(running.size())));
            }
        }
        if (running.isEmpty()) {
            gateways.start(gateway);
            gateways.assign(0, gateway);
        }
    }
}

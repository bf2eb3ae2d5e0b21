package io.taffrail.gateway.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.MemoryCluster;
import io.taffrail.gateway.clusterclient.MemoryGroups;
import io.taffrail.gateway.clusterclient.MemoryTransactions;
import io.taffrail.gateway.clusterclient.MemoryTransactions.Committed;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.clusterclient.Transactions;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Atomic writes on an in-memory cluster, in virtual time. */
class TransactionPoolTest {

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition STOCK = new TopicPartition("stock", 0);

    private final VirtualTime time = new VirtualTime();
    private final MemoryCluster cluster = MemoryCluster.inVirtualTime(time);
    private final MemoryGroups groups = new MemoryGroups(cluster);
    private final MemoryTransactions transactions = new MemoryTransactions(cluster);

    private final Set<TopicPartition> leaderless = new HashSet<>();

    TransactionPoolTest() {
        cluster.addTopic("orders", 1);
        cluster.addTopic("stock", 1);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private TransactionPool pool(Transactions over) {
        var ports =
                new TransactionPorts(
                        over,
                        time.new SteppedLoop(),
                        time,
                        new TransactionLimits(1 << 20, 1_000, 10_000),
                        _ -> 1_000_000,
                        leaderless::contains,
                        _ -> {});
        return new TransactionPool(ports, 1000);
    }

    private static TopicRecord record(TopicPartition to, String key, String value) {
        return new TopicRecord(
                to.topic(), new NewRecord(bytes(key), bytes(value), List.of(), to.partition(), 5));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** One record for each of the two topics, with the same key. */
    private static AtomicWrite pair(String key) {
        return new AtomicWrite(
                List.of(record(ORDERS, key, "o"), record(STOCK, key, "s")), Map.of());
    }

    private CallResult<RecordPositions> outcome(
            CompletableFuture<CallResult<RecordPositions>> response) {
        time.runUntil(response::isDone);
        return response.join();
    }

    private static Rejection rejection(CallResult<RecordPositions> response) {
        return switch (response) {
            case CallResult.Success<RecordPositions> given ->
                    throw new AssertionError("committed: " + given);
            case CallResult.Failure<RecordPositions>(Rejection why) -> why;
        };
    }

    private static RecordPositions places(CallResult<RecordPositions> response) {
        return switch (response) {
            case CallResult.Success<RecordPositions>(RecordPositions places) -> places;
            case CallResult.Failure<RecordPositions>(Rejection why) ->
                    throw new AssertionError("refused: " + why);
        };
    }

    @Test
    void recordsAndOffsetsOfOneWriteAreCommittedTogether() {
        var offsets = Map.of("billing", Map.of(ORDERS, 7L));
        var write = new AtomicWrite(pair("a").records(), offsets);

        RecordPositions places = places(outcome(pool(transactions).write(write)));

        assertThat(transactions.committed(ORDERS)).containsExactly(new Committed(0, "a", "o"));
        assertThat(transactions.committed(STOCK)).containsExactly(new Committed(0, "a", "s"));
        assertThat(groups.committed("billing")).containsEntry(ORDERS, 7L);
        assertThat(places.offset(1)).isZero();
        assertThat(places.timestampMs(1)).isEqualTo(5);
    }

    @Test
    void theFirstWriteSucceedsAfterAllIdsHaveExpired() {
        var network =
                new FaultyTransactions(transactions, time.new SteppedLoop(), new Random(1), 0);
        network.slowDown(20);
        TransactionPool pool = pool(network);
        List<CompletableFuture<CallResult<RecordPositions>>> responses = new ArrayList<>();
        // Each write arrives while the ids in use are busy.
        for (int i = 0; i < 100; i++) {
            responses.add(pool.write(pair("k" + i)));
            long nextNs = time.nanoTime() + 5_000_000;
            time.runUntil(() -> time.nanoTime() >= nextNs);
        }
        responses.forEach(response -> places(outcome(response)));
        assertThat(network.expireAll()).isEqualTo(8);

        places(outcome(pool.write(pair("after"))));

        assertThat(transactions.committed(ORDERS)).hasSize(101);
    }

    @Test
    void concurrentWritesShareATransaction() {
        TransactionPool pool = pool(transactions);
        List<CompletableFuture<CallResult<RecordPositions>>> responses = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            responses.add(pool.write(pair("k" + i)));
        }
        responses.forEach(response -> places(outcome(response)));

        assertThat(transactions.committed(ORDERS)).hasSize(50);
        assertThat(cluster.batches(ORDERS)).as("one batch and its marker").hasSize(2);
    }

    @Test
    void clientsThatWriteAgainTogetherShareTheNextTransaction() {
        int clients = 16;
        int rounds = 10;
        var network =
                new FaultyTransactions(transactions, time.new SteppedLoop(), new Random(1), 0);
        TransactionPool pool = pool(network);
        var loop = time.new SteppedLoop();
        var left = new int[] {clients * rounds};
        for (int client = 0; client < clients; client++) {
            writeOn(pool, loop, rounds, left);
        }
        time.runUntil(() -> left[0] == 0);

        assertThat(transactions.committed(ORDERS)).hasSize(clients * rounds);
        assertThat(cluster.batches(ORDERS).size() / 2)
                .as("transactions")
                .isLessThanOrEqualTo(2 * rounds);
    }

    /** Sends each write shortly after the response to the previous one. */
    private void writeOn(
            TransactionPool pool, VirtualTime.SteppedLoop loop, int rounds, int[] left) {
        pool.write(pair("k"))
                .thenAccept(_ -> {
                    left[0]--;
                    if (rounds > 1) {
                        loop.schedule(left[0] % 2, () -> writeOn(pool, loop, rounds - 1, left));
                    }
                });
    }

    @Test
    void aRejectedRecordFailsOnlyItsOwnWrite() {
        TransactionPool pool = pool(transactions);
        var lost = new TopicPartition("nowhere", 0);
        var good = pool.write(pair("good"));
        var bad =
                pool.write(
                        new AtomicWrite(
                                List.of(record(ORDERS, "bad", "o"), record(lost, "bad", "x")),
                                Map.of()));
        var better = pool.write(pair("better"));

        places(outcome(good));
        places(outcome(better));
        Rejection why = rejection(outcome(bad));

        assertThat(why.reason()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(why.message()).contains("record 1", "nowhere-0");
        assertThat(transactions.committed(ORDERS))
                .extracting(Committed::key)
                .containsExactlyInAnyOrder("good", "better");
    }

    @Test
    void writesThatMayHaveCausedAFailureAreRetriedSeparately() {
        cluster.rejectNext(ErrorCode.INVALID_RECORD, ErrorCode.INVALID_RECORD);
        TransactionPool pool = pool(transactions);
        List<CompletableFuture<CallResult<RecordPositions>>> responses = new ArrayList<>();
        for (String key : List.of("a", "b", "c")) {
            responses.add(pool.write(new AtomicWrite(List.of(record(ORDERS, key, "o")), Map.of())));
        }

        long rejected =
                responses.stream()
                        .map(this::outcome)
                        .filter(CallResult.Failure.class::isInstance)
                        .count();

        assertThat(rejected).isEqualTo(1);
        assertThat(transactions.committed(ORDERS)).hasSize(2);
    }

    @Test
    void aPartitionWithoutALeaderDelaysOnlyItsOwnWrites() {
        TransactionPool pool = pool(transactions);
        leaderless.add(STOCK);
        var both = pool.write(pair("both"));
        var one = new AtomicWrite(List.of(record(ORDERS, "one", "o")), Map.of());
        long before = time.nowMs();

        places(outcome(pool.write(one)));
        assertThat(time.nowMs() - before).isLessThan(100);
        assertThat(both.isDone()).isFalse();

        leaderless.clear();
        places(outcome(both));
    }

    @Test
    void aFencedProducerIsInitializedAgain() {
        TransactionPool pool = pool(transactions);
        places(outcome(pool.write(pair("a"))));
        transactions.begin("taffrail-gateway-1000-0", 1_000);

        places(outcome(pool.write(pair("b"))));

        assertThat(transactions.committed(ORDERS))
                .extracting(Committed::key)
                .containsExactly("a", "b");
    }

    @Test
    void oneUsableIdIsEnough() {
        var network =
                new FaultyTransactions(transactions, time.new SteppedLoop(), new Random(1), 0);
        for (int id = 0; id < 7; id++) {
            network.block("taffrail-gateway-1000-" + id);
        }

        places(outcome(pool(network).write(pair("a"))));

        assertThat(transactions.committed(ORDERS)).hasSize(1);
    }

    @Test
    void aMissingCoordinatorIsReportedInTheError() {
        Transactions none =
                new FaultyTransactions(transactions, time.new SteppedLoop(), new Random(1), 1_000);

        Rejection why = rejection(outcome(pool(none).write(pair("a"))));

        assertThat(TransactionPorts.isRetriable(why)).isTrue();
        assertThat(transactions.committed(ORDERS)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10})
    void writesAreAtomicWhateverMessagesAreLost(long seed) {
        var random = new Random(Long.getLong("seed", seed));
        var network = new FaultyTransactions(transactions, time.new SteppedLoop(), random, 0.3);
        TransactionPool pool = pool(network);
        Map<String, CompletableFuture<CallResult<RecordPositions>>> responses = new HashMap<>();
        for (int i = 0; i < 300; i++) {
            responses.put("k" + i, pool.write(pair("k" + i)));
            for (int steps = random.nextInt(20); steps > 0; steps--) {
                time.step();
            }
        }

        responses.values().forEach(this::outcome);
        Map<String, List<Committed>> allOrders = committedByKey(ORDERS);
        Map<String, List<Committed>> allStock = committedByKey(STOCK);
        responses.forEach((key, response) -> {
            CallResult<RecordPositions> outcome = response.join();
            List<Committed> orders = allOrders.getOrDefault(key, List.of());
            List<Committed> stock = allStock.getOrDefault(key, List.of());
            assertThat(orders).as("seed %d, %s", seed, key).hasSameSizeAs(stock);
            switch (outcome) {
                case CallResult.Success<RecordPositions>(RecordPositions places) -> {
                    assertThat(orders).singleElement().returns(places.offset(0), Committed::offset);
                    assertThat(stock).singleElement().returns(places.offset(1), Committed::offset);
                }
                case CallResult.Failure<RecordPositions>(Rejection why) -> {
                    boolean isUnknown = why.reason() == ErrorCode.REQUEST_TIMED_OUT;
                    assertThat(orders.size())
                            .as("seed %d, %s: %s", seed, key, why)
                            .isLessThanOrEqualTo(isUnknown ? 1 : 0);
                }
            }
        });
    }

    private Map<String, List<Committed>> committedByKey(TopicPartition partition) {
        return transactions.committed(partition).stream()
                .collect(Collectors.groupingBy(Committed::key));
    }
}

package io.taffrail.simulation.gateway;

import static io.taffrail.simulation.gateway.TableHistory.ABSENT;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.table.ConditionalWrite;
import io.taffrail.gateway.table.KeyLookup;
import io.taffrail.gateway.table.TableKey;
import io.taffrail.gateway.table.TableRecord;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.simulation.cluster.SimScheduler;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.TableHistory.Operation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import io.taffrail.simulation.transaction.SimCalls;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP client that reads, writes and deletes keys of a table at any gateway, with and without
 * {@code If-Match}. The timestamp of a record is the id of its write, since a tombstone has no
 * value.
 */
final class SimTableClient {

    static final String TOPIC = "prices";

    private static final long MS = 1_000_000;
    private static final long RESPONSE_MS = 4_000;

    /** Encoded as an int, the second key has the same bytes as the first has as text. */
    private static final List<String> CONTENDED = List.of("1234", "825373492");

    /** Enough to make an index grow. */
    private static final int OTHER_KEYS = 100;

    private final SimCalls calls;
    private final SimScheduler scheduler;
    private final Supplier<SimGateway> anyGateway;
    private final TableHistory history;
    private final List<TopicPartition> partitions;
    private final Random random;
    private final Map<String, Long> lastSeen = new HashMap<>();
    private boolean isStopped;
    private boolean isDone;

    SimTableClient(
            SimCalls calls,
            Supplier<SimGateway> anyGateway,
            TableHistory history,
            int partitions,
            Random random) {
        this.calls = calls;
        this.scheduler = calls.world().scheduler();
        this.anyGateway = anyGateway;
        this.history = history;
        this.partitions =
                IntStream.range(0, partitions).mapToObj(p -> new TopicPartition(TOPIC, p)).toList();
        this.random = random;
        later();
    }

    /** Stops once a request has succeeded, which shows that the table has recovered. */
    void stop() {
        isStopped = true;
    }

    boolean isDone() {
        return isDone;
    }

    private void later() {
        calls.process().after((1 + random.nextInt(40)) * MS, this::next);
    }

    private void next() {
        String key =
                random.nextInt(4) == 0
                        ? "k" + random.nextInt(OTHER_KEYS)
                        : CONTENDED.get(random.nextInt(CONTENDED.size()));
        Operation operation = history.begin(key, scheduler.nowNs(), random.nextInt(6) == 0);
        switch (random.nextInt(5)) {
            case 0, 1 ->
                    request(gateway -> find(gateway, key), found -> saw(operation, found.latest()));
            case 2 ->
                    request(gateway -> write(gateway, operation), place -> wrote(operation, place));
            default -> {
                operation.expect(lastSeen.getOrDefault(key, ABSENT));
                request(
                        gateway -> writeIf(gateway, operation),
                        outcome -> onOutcome(operation, outcome));
            }
        }
    }

    private CompletableFuture<CallResult<KeyLookup>> find(SimGateway gateway, String key) {
        return gateway.tables.reader.find(partitions, keyOf(key));
    }

    private CompletableFuture<CallResult<Place>> write(SimGateway gateway, Operation operation) {
        return find(gateway, operation.key)
                .thenCompose(lookup ->
                        lookup.thenRequest(
                                found -> gateway.post(TOPIC, record(operation, found.latest()))))
                .thenApply(
                        response -> response.map(at -> new Place(at.partition(0), at.offset(0))));
    }

    private CompletableFuture<CallResult<ConditionalWrite.Outcome>> writeIf(
            SimGateway gateway, Operation operation) {
        SimTables tables = gateway.tables;
        var request =
                new ConditionalWrite.Request() {
                    @Override
                    public boolean allows(@Nullable TableRecord latest) {
                        return operation.expects(idOf(latest));
                    }

                    @Override
                    public CompletableFuture<CallResult<AppendOutcome>> append(
                            @Nullable TableRecord latest, AppendCondition condition) {
                        return tables.send(TOPIC, record(operation, latest), condition);
                    }
                };
        return new ConditionalWrite(
                        tables.reader,
                        tables.transactions,
                        partitions,
                        keyOf(operation.key),
                        request)
                .run();
    }

    private void onOutcome(Operation operation, ConditionalWrite.Outcome outcome) {

        if (outcome instanceof ConditionalWrite.Written written) {
            wrote(operation, new Place(written.partition(), written.appended().offset()));
            return;
        }
        operation.onNotWritten();
        if (outcome instanceof ConditionalWrite.NotAllowed failed) {
            saw(operation, failed.latest());
        }
    }

    private void saw(Operation operation, @Nullable TableRecord latest) {
        operation.onRead(idOf(latest), scheduler.nowNs());
        lastSeen.put(operation.key, idOf(latest));
    }

    private void wrote(Operation operation, Place place) {
        operation.onWritten(place, scheduler.nowNs());
        lastSeen.put(operation.key, operation.isDelete() ? ABSENT : operation.id);
    }

    private static long idOf(@Nullable TableRecord record) {
        return record == null ? ABSENT : record.timestampMs();
    }

    private static TableKey keyOf(String key) {
        return TableKey.ofTextOrNumber(key, List.of(key.getBytes(UTF_8)));
    }

    private NewRecord record(Operation operation, @Nullable TableRecord latest) {
        TableKey key = keyOf(operation.key);
        return new NewRecord(
                key.bytesAfter(latest),
                operation.isDelete() ? null : new byte[1],
                List.of(),
                key.partitionAfter(latest, partitions.size()),
                operation.id);
    }

    private <T> void request(
            Function<SimGateway, CompletableFuture<CallResult<T>>> handler, Consumer<T> onSuccess) {
        SimGateway gateway = anyGateway.get();
        calls.<T>call(
                        gateway.id,
                        gateway.process,
                        RESPONSE_MS,
                        respond ->
                                handler.apply(gateway)
                                        .thenAccept(respond)
                                        .exceptionally(this::fail))
                .thenAccept(response -> {
                    response.accept(onSuccess, SimTableClient::requireTransient);
                    isDone = isStopped && response instanceof CallResult.Success;
                    if (!isDone) {
                        later();
                    }
                })
                .exceptionally(this::fail);
    }

    private static void requireTransient(Rejection why) {
        if (!why.reason().isRetriable()) {
            throw new Violation("a valid request was rejected: %s", why);
        }
    }

    /** A future would swallow the exception. */
    private @Nullable Void fail(Throwable failure) {
        scheduler.fail(Violation.unwrap(failure));
        return null;
    }
}

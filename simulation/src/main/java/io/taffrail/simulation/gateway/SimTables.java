package io.taffrail.simulation.gateway;

import io.taffrail.broker.api.AppendIfHandler;
import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.link.CallResult;
import io.taffrail.gateway.link.ConditionalWriter;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.produce.ConditionalProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.table.OpenTransactionWaiter;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.Tables;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendIfRequest;
import io.taffrail.protocol.wire.AppendIfResponse;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.transaction.SimCalls;
import io.taffrail.simulation.transaction.SimLeaders;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;

/** The production tables and conditional writes, assembled in one gateway process. */
final class SimTables implements Scheduler, ConditionalWriter {

    private static final long MS = 1_000_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final int FOLLOWERS_WAIT_MS = 1_000;

    /** Less than a grown index needs, so that the index moves to a file. */
    private static final int HEAP_BYTES = 500;

    final TableReader reader;
    final OpenTransactionWaiter transactions;

    private final SimGateway gateway;
    private final SimCalls calls;
    private final SimLeaders leaders;
    private final ConditionalProducer producer;

    SimTables(SimGateway gateway, SimCalls calls, int deliveryMs) {
        this.gateway = gateway;
        this.calls = calls;
        this.leaders = new SimLeaders(calls.world(), calls, gateway::image);
        var clock = new SimClock(calls.world().scheduler());
        var space = new IndexSpace(HEAP_BYTES, SimTables::file, BYTES_MAX);
        var tables =
                new Tables(
                        gateway, gateway.client, _ -> true, KnownSchemas.NONE, space, clock, this);
        var limits = new ProducerLimits(BYTES_MAX, FOLLOWERS_WAIT_MS, deliveryMs);
        reader = new TableReader(tables, gateway.client, KnownSchemas.NONE, this);
        transactions = new OpenTransactionWaiter(gateway.client, this);
        producer = new ConditionalProducer(this, gateway, gateway, limits, clock, this);
    }

    private static IndexSpace.Block file(long bytes) {
        return new IndexSpace.Block(
                MemorySegment.ofArray(new long[(int) bytes / Long.BYTES]), () -> {});
    }

    CompletableFuture<CallResult<AppendOutcome>> send(
            String name, NewRecord record, AppendCondition condition) {
        var plain = new RecordForm(null, null, true);
        return gateway.topic(name)
                .thenRequest(topic ->
                        producer.send(
                                CallerAccess.unlimited(),
                                topic,
                                plain,
                                record,
                                BYTES_MAX,
                                condition));
    }

    @Override
    public CompletableFuture<CallResult<AppendOutcome>> appendIf(
            TopicPartition partition, ByteBuffer batch, AppendCondition condition, int timeoutMs) {
        byte[] bytes = new byte[batch.remaining()];
        batch.get(batch.position(), bytes);
        return leaders.toLeader(
                partition,
                (_, found, respond) ->
                        AppendIfHandler.append(
                                found,
                                new AppendIfRequest(
                                        partition.topic(),
                                        partition.partition(),
                                        timeoutMs,
                                        condition,
                                        bytes.clone()),
                                null,
                                calls.world().scheduler().nowNs(),
                                response -> respond.accept(outcome(response))));
    }

    private static CallResult<AppendOutcome> outcome(AppendIfResponse response) {
        ErrorCode error = ErrorTable.rejection(response.errorCode());
        return error == null
                ? CallResult.of(response.outcome())
                : CallResult.failure(error, String.valueOf(response.message()));
    }

    @Override
    public void execute(Runnable task) {
        calls.process().after(0, task);
    }

    @Override
    public <T> CompletableFuture<T> completeAfter(
            long delayMs, CompletableFuture<T> future, T value) {
        calls.process().after(delayMs * MS, () -> future.complete(value));
        return future;
    }
}

package io.taffrail.simulation.gateway;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.keys.IndexSpace;
import io.taffrail.gateway.produce.ConditionalProducer;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.ProducerLimits;
import io.taffrail.gateway.produce.RecordForm;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.table.OpenTransactionWaiter;
import io.taffrail.gateway.table.TableReader;
import io.taffrail.gateway.table.Tables;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.simulation.cluster.SimClock;
import io.taffrail.simulation.transaction.SimCalls;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.CompletableFuture;

/** The production tables and conditional writes, assembled in one gateway process. */
final class SimTables implements Scheduler {

    private static final long MS = 1_000_000;
    private static final int BYTES_MAX = 1 << 20;
    private static final int FOLLOWERS_WAIT_MS = 1_000;

    /** Less than a grown index needs, so that the index moves to a file. */
    private static final int HEAP_BYTES = 500;

    final TableReader reader;
    final OpenTransactionWaiter transactions;

    private final SimGateway gateway;
    private final SimCalls calls;

    private final ConditionalProducer producer;

    SimTables(SimGateway gateway, SimCalls calls, int deliveryMs) {
        this.gateway = gateway;
        this.calls = calls;

        var clock = new SimClock(calls.world().scheduler());
        var space = new IndexSpace(HEAP_BYTES, SimTables::file, BYTES_MAX);
        var tables =
                new Tables(
                        gateway, gateway.client, _ -> true, KnownSchemas.NONE, space, clock, this);
        var limits = new ProducerLimits(BYTES_MAX, FOLLOWERS_WAIT_MS, deliveryMs);
        reader = new TableReader(tables, gateway.client, KnownSchemas.NONE, this);
        transactions = new OpenTransactionWaiter(gateway.client, this);
        producer =
                new ConditionalProducer(
                        gateway.client, gateway, gateway.cluster.admin(), limits, clock, this);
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

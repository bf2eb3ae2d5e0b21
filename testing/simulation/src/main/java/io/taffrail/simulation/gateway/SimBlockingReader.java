package io.taffrail.simulation.gateway;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.runtime.Sleeper;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A gateway's client for code that blocks on its responses. */
record SimBlockingReader(SimGateway gateway, SimThreads threads, List<Object> kept)
        implements PartitionReader {

    SimBlockingReader(SimGateway gateway, SimThreads threads) {
        this(gateway, threads, new ArrayList<>());
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition,
            long offset,
            int maxBytes,
            int maxWaitMs,
            Isolation isolation) {
        return threads.joinable(
                gateway.process,
                gateway.client.fetch(partition, offset, maxBytes, maxWaitMs, isolation));
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation isolation) {
        return threads.joinable(
                gateway.process, gateway.client.offset(partition, timestampMs, isolation));
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs, Isolation isolation) {
        return threads.joinable(
                gateway.process, gateway.client.offsets(partitions, timestampMs, isolation));
    }

    @Override
    public Sleeper sleeper() {
        return threads.of(gateway.process);
    }

    @Override
    public void onWeaklyCached(Object value) {
        kept.add(value);
    }
}

package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.runtime.Sleeper;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** A reader with a default isolation level, which individual calls can override. */
record IsolatedReader(PartitionReader reader, Isolation isolation) implements PartitionReader {

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs) {
        return reader.fetch(partition, offset, maxBytes, maxWaitMs, isolation);
    }

    @Override
    public CompletableFuture<CallResult<Fetched>> fetch(
            TopicPartition partition, long offset, int maxBytes, int maxWaitMs, Isolation other) {
        return reader.fetch(partition, offset, maxBytes, maxWaitMs, other);
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(TopicPartition partition, long timestampMs) {
        return reader.offset(partition, timestampMs, isolation);
    }

    @Override
    public CompletableFuture<CallResult<Long>> offset(
            TopicPartition partition, long timestampMs, Isolation other) {
        return reader.offset(partition, timestampMs, other);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return reader.offsets(partitions, timestampMs, isolation);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> offsets(
            Collection<TopicPartition> partitions, long timestampMs, Isolation other) {
        return reader.offsets(partitions, timestampMs, other);
    }

    @Override
    public CompletableFuture<Map<TopicPartition, CallResult<Long>>> estimatedOffsets(
            Collection<TopicPartition> partitions, long timestampMs) {
        return reader.estimatedOffsets(partitions, timestampMs);
    }

    @Override
    public CompletableFuture<CallResult<Long>> estimatedTime(
            TopicPartition partition, long offset) {
        return reader.estimatedTime(partition, offset);
    }

    @Override
    public PartitionReader of(Isolation other) {
        return other == isolation ? this : reader.of(other);
    }

    @Override
    public PartitionReader withRoom(long reservedBytes) {
        return new IsolatedReader(reader.withRoom(reservedBytes), isolation);
    }

    @Override
    public CompletableFuture<Boolean> refreshLeaders() {
        return reader.refreshLeaders();
    }

    @Override
    public Sleeper sleeper() {
        return reader.sleeper();
    }

    @Override
    public void onWeaklyCached(Object value) {
        reader.onWeaklyCached(value);
    }
}

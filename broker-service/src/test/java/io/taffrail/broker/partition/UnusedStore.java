package io.taffrail.broker.partition;

import io.taffrail.broker.recovery.Doubt;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.directory.StrayLog;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Fails every operation, so that a test's store supports only what the test should use. */
abstract class UnusedStore implements LogStore {

    @Override
    public PartitionLog open(PartitionId id, boolean isNewHere, LogConfig config, Loop loop)
            throws IOException {
        throw new AssertionError("nothing is opened here");
    }

    @Override
    public boolean exceedsRetention(PartitionId id, LogConfig config, long nowMs)
            throws IOException {
        return false;
    }

    @Override
    public long checkpointedHighWatermark(PartitionId id) {
        throw new AssertionError("no checkpoint is read here");
    }

    @Override
    public void close(PartitionId id) {
        throw new AssertionError("nothing is closed here");
    }

    @Override
    public void delete(PartitionId id, @Nullable PartitionLog open, Loop loop) {
        throw new AssertionError("nothing is deleted here");
    }

    @Override
    public void setAside(PartitionId id, @Nullable PartitionLog open, Loop loop, String why) {
        throw new AssertionError("nothing is set aside here");
    }

    @Override
    public void preserve(PartitionId id, long fromOffset, String why) {
        throw new AssertionError("nothing is preserved here");
    }

    @Override
    public void adopt(PartitionId id, StrayLog stray) {
        throw new AssertionError("nothing is adopted here");
    }

    @Override
    public List<PartitionId> storedPartitions() {
        return List.of();
    }

    @Override
    public void follow(MetadataImage image, Set<UUID> unsyncedTopics) {}

    @Override
    public boolean isMetadataVerified() {
        return true;
    }

    @Override
    public @Nullable Doubt doubt(PartitionId id) {
        return null;
    }

    @Override
    public void raiseDoubt(PartitionId id) {
        throw new AssertionError("nothing is in doubt here");
    }

    @Override
    public boolean mayBeDiscarded(PartitionId id, int leaderEpoch) {
        return true;
    }

    @Override
    public void resolveDoubt(PartitionId id) {
        throw new AssertionError("nothing is in doubt here");
    }

    @Override
    public LogReport inspect(PartitionId id, LogConfig config, Loop loop) {
        throw new AssertionError("nothing is inspected here");
    }

    @Override
    public CompletableFuture<List<DirectoryUse>> directories() {
        throw new AssertionError("nobody asks for directories here");
    }
}

package io.taffrail.broker.partition;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Loop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A partition of broker 1 around a log that the test has opened. */
final class OpenPartitions {

    private OpenPartitions() {}

    static Partition of(
            PartitionId id,
            PartitionLog log,
            long highWatermark,
            PeerRecords peers,
            Loop loop,
            Path unused)
            throws IOException {
        var store =
                new SyncedAtOnce(unused, 1) {
                    @Override
                    public PartitionLog open(
                            PartitionId any, boolean isNewHere, LogConfig config, Loop owner) {
                        return log;
                    }

                    @Override
                    public long checkpointedHighWatermark(PartitionId any) {
                        return highWatermark;
                    }
                };
        var image = PartitionImage.created(0, List.of(1, 2, 3), List.of(1, 2, 3));
        var partition =
                new Partition(
                        id, QuietPorts.of(1, store, peers), loop, image, false, log.config(), 1);
        partition.open().join();
        return partition;
    }
}

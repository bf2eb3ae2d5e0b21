package io.taffrail.simulation.compaction;

import static io.taffrail.simulation.compaction.Rows.require;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.AppendResult.Rejected;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.UUID;

/** A new replica of a compacted log, which must reach the same state as its leader. */
final class FollowerCopy {

    private final BatchValidator validator;
    private final UUID id;

    FollowerCopy(BatchValidator validator, UUID id) {
        this.validator = validator;
        this.id = id;
    }

    void check(
            PartitionLog leader,
            List<Row> read,
            KeyedProducers producers,
            int leaderEpoch,
            long nowMs)
            throws IOException {
        var directory =
                LogDirectory.open(
                        new SimDisk(new Random(1)),
                        Path.of("/copy"),
                        2,
                        "sim",
                        () -> id,
                        failed -> {});
        PartitionLog copy =
                directory.openLog(
                        new PartitionName("accounts", 0), id, LogConfig.DEFAULT, validator);
        copy.truncateFullyAndStartAt(leader.view().logStartOffset(), nowMs);
        for (ByteBuffer batches : Rows.replicated(leader.view(), 3000)) {
            var result = copy.appendAsFollower(batches, nowMs);
            require(
                    !(result instanceof Rejected),
                    "a follower refuses what its leader has: " + result);
        }
        require(
                copy.view().endOffset() == leader.view().endOffset(),
                "a follower ends at " + copy.view().endOffset());
        copy.replicatedUpTo(copy.view().endOffset());
        require(Rows.consumed(copy.view(), 2000).equals(read), "a follower has other records");
        producers.checkRetries(copy, leaderEpoch, nowMs);
    }
}

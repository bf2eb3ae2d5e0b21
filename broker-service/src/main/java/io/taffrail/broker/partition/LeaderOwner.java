package io.taffrail.broker.partition;

import io.taffrail.broker.partition.LeaderAccess.Granted;
import io.taffrail.broker.partition.LeaderAccess.Impaired;
import io.taffrail.broker.partition.LeaderAccess.NotLeading;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.kernel.metadata.PartitionImage;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The partition state that appends and record deletions need. Confined to the partition's loop. */
record LeaderOwner(
        PartitionParts parts,
        Supplier<ReplicaRole> roles,
        LogOpening opening,
        PartitionMaintenance.Opener opener,
        Runnable publisher)
        implements Leadership.Owner {

    @Override
    public ReplicaRole role() {
        return roles.get();
    }

    @Override
    public @Nullable PartitionLog log() {
        return parts.log().get();
    }

    @Override
    public LeaderAccess access() {
        if (role() instanceof ReplicaRole.Offline offline) {
            return new Impaired(offline.reason());
        }
        PartitionImage assigned = parts.assigned().get();
        try {
            if (assigned.leader() == parts.ports().localId()) {
                opener.open();
            }
        } catch (IOException e) {
            return new Impaired(opening.rejection(e));
        }
        PartitionLog log = log();
        return log != null && role() instanceof ReplicaRole.Leader leader
                ? new Granted(leader.state(), log)
                : new NotLeading(role().notLeading(parts.id(), assigned));
    }

    @Override
    public void publish() {
        publisher.run();
    }

    @Override
    public boolean defers(Runnable retry) {
        return parts.assigned().get().leader() == parts.ports().localId() && opener.defers(retry);
    }
}

package io.taffrail.broker.recovery;

import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.directory.LogDirs;
import io.taffrail.kernel.metadata.LogReport;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.RecoveryImage.Key;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Determines at startup, without opening any log, which replicas may lack records. */
final class StartDoubts {

    private static final Logger LOG = LoggerFactory.getLogger(StartDoubts.class);

    private final StartCheck check;
    private final LogDirs dirs;

    StartDoubts(StartCheck check, LogDirs dirs) {
        this.check = check;
        this.dirs = dirs;
    }

    /** An abandoned disk that returns has logs that now also exist on other disks. */
    void setAsideDuplicates() throws IOException {
        var kept = new HashMap<PartitionName, LogDirectory>();
        for (LogDirectory directory : dirs.directories()) {
            for (PartitionName name : directory.partitions().keySet()) {
                LogDirectory other = kept.putIfAbsent(name, directory);
                if (other != null) {
                    boolean isBetter = rank(directory, name) > rank(other, name);
                    LogDirectory best = isBetter ? directory : other;
                    kept.put(name, best);
                    (isBetter ? other : directory)
                            .moves()
                            .setAside(name, best.path() + " has " + name + " too");
                }
            }
        }
    }

    private int rank(LogDirectory directory, PartitionName name) {
        TopicImage topic = check.image.topic(name.topic());
        return (topic != null && topic.id().equals(directory.topicId(name)) ? 4 : 0)
                + (check.isOfLastRun(directory.path(), directory.directoryId()) ? 2 : 0)
                + (directory.checkpointed(name).endOffset() > 0 ? 1 : 0);
    }

    Map<Key, Doubt> all() {
        var doubts = new HashMap<Key, Doubt>();
        for (TopicImage topic : check.image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                Doubt doubt = partition.hasReplica(check.nodeId) ? of(topic, partition) : null;
                if (doubt != null) {
                    doubts.put(new Key(topic.id(), partition.partition()), doubt);
                }
            }
        }
        return doubts;
    }

    private @Nullable Doubt of(TopicImage topic, PartitionImage partition) {
        var name = new PartitionName(topic.name(), partition.partition());
        LogDirectory holder = dirs.holderOf(name);
        boolean isHeld = holder != null && topic.id().equals(holder.topicId(name));
        Doubt doubt =
                holder != null && isHeld ? ofHeld(holder, topic.id()) : ofMissing(name, topic.id());
        for (BrokerCheckpoint checkpoint : check.checkpoints.values()) {
            Doubt earlier = checkpoint.doubts().get(new Key(topic.id(), partition.partition()));
            // A replaced disk has a log only after its doubt was resolved.
            if (earlier != null && isHeld && earlier.committedEnd() == LogReport.UNKNOWN_END) {
                earlier = new Doubt(earlier.condition(), 0);
            }
            if (earlier != null) {
                doubt = doubt == null ? earlier : doubt.and(earlier);
            }
        }
        // A sole replica has nothing to be compared with, and a log is created on first use.
        boolean isMoot =
                doubt == null
                        || (partition.replicas().size() == 1
                                && doubt.committedEnd() == 0
                                && partition.isEligible(check.nodeId));
        return isMoot ? null : doubt;
    }

    private @Nullable Doubt ofHeld(LogDirectory holder, UUID topicId) {

        if (check.isMetadataOlder
                || holder.damagedJournals().hasUnreported()
                || !check.isOfLastRun(holder.path(), holder.directoryId())) {
            return new Doubt(Condition.INCOMPLETE, 0);
        }
        BrokerCheckpoint checkpoint = check.checkpoints.get(holder.path());
        return !holder.wasClean() && checkpoint != null && checkpoint.unsynced().contains(topicId)
                ? new Doubt(Condition.UNSYNCED, 0)
                : null;
    }

    private Doubt ofMissing(PartitionName name, UUID topicId) {
        long committedEnd = check.isReplaced ? LogReport.UNKNOWN_END : 0;
        for (LogDirectory directory : dirs.directories()) {
            BrokerCheckpoint checkpoint = check.checkpoints.get(directory.path());
            long had = directory.checkpointed(name).committedEnd();
            if (had > 0
                    && !directory.holds(name)
                    && checkpoint != null
                    && checkpoint.topics().contains(topicId)) {
                LOG.error(
                        "the log of {} is missing from {}; it had records up to offset {}",
                        name,
                        directory.path(),
                        had);
                committedEnd = Math.max(committedEnd, had);
            }
        }
        return new Doubt(Condition.INCOMPLETE, committedEnd);
    }
}

package io.taffrail.broker.recovery;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.Checkpointed;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.kernel.metadata.LogReport.Condition;
import io.taffrail.kernel.metadata.RecoveryImage.Key;
import java.io.IOException;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Opens a log, and marks it as in doubt if it lacks records that its checkpoints record. */
public final class CheckedOpen {

    private static final Logger LOG = LoggerFactory.getLogger(CheckedOpen.class);

    private CheckedOpen() {}

    /** A damaged log is truncated at the damage, after the rest has been copied to a stray log. */
    public static PartitionLog open(
            LogDirectory directory,
            PartitionName name,
            UUID topicId,
            LogConfig config,
            BatchValidator validator,
            DoubtLedger doubts)
            throws IOException {
        if (!directory.holds(name)) {
            return directory.openLog(name, topicId, config, validator);
        }
        var key = new Key(topicId, name.partition());
        Checkpointed had = directory.checkpointed(name);
        long salvagedFrom = Long.MAX_VALUE;
        PartitionLog log = null;
        while (log == null) {
            try {
                PartitionLog opened = directory.openLog(name, topicId, config, validator);
                // Only committed records can be repaired from another replica.
                opened.view().checkSegmentEnds(had.committedEnd());
                log = opened;
            } catch (DamagedLogException damage) {
                directory.closeLog(name);

                // Each attempt reads further back, and can find earlier damage.
                if (damage.segmentBaseOffset() >= salvagedFrom) {
                    throw damage;
                }
                salvagedFrom = damage.segmentBaseOffset();
                doubts.raise(key, new Doubt(Condition.INCOMPLETE, had.committedEnd()));
                // Salvaging removes the evidence, so the next start would trust the shorter log.
                if (!doubts.isDurable()) {
                    throw directory.isOffline()
                            ? damage
                            : new DiskFullException(
                                    "no space left to record that " + damage.getMessage());
                }
                directory.moves().salvage(name, damage);
            }
        }
        LogView view = log.view();
        if (view.endOffset() < had.endOffset()) {
            LOG.error(
                    "the log in {} ends at offset {}, but previously had records up to {}",
                    log.directory(),
                    view.endOffset(),
                    had.endOffset());
            doubts.raise(key, new Doubt(Condition.INCOMPLETE, had.committedEnd()));
        }
        // After a crash, retention may have deleted more than the checkpoint shows.
        if (log.recoveryReport().lacksStart()
                || (log.recoveryReport().wasClean()
                        && had.startOffset() >= 0
                        && view.logStartOffset() > had.startOffset())) {
            LOG.error(
                    "the log in {} starts at offset {}, but previously had earlier records",
                    log.directory(),
                    view.logStartOffset());
            doubts.raise(key, new Doubt(Condition.DAMAGED, had.committedEnd()));
        }
        return log;
    }
}

package io.taffrail.controller.quorum;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.StampedCommand;
import io.taffrail.controller.decide.Decider;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEntry;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The state that results from applying the log, on a single thread. The Raft log and the in-memory
 * log share this class, so that they cannot apply a command differently.
 */
final class AppliedState {

    private final List<MetadataLog.Listener> listeners = new CopyOnWriteArrayList<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;

    void listen(MetadataLog.Listener listener) {
        listeners.add(listener);
    }

    MetadataImage image() {
        return image;
    }

    CommandReply apply(long index, StampedCommand stamped) {
        MetadataImage before = image;
        Decision<MetadataEvent, CommandReply> decision = Decider.decide(before, index, stamped);
        var entry =
                new MetadataEntry(
                        index,
                        stamped.stamp().nowMs(),
                        stamped.stamp().principal(),
                        decision.events());
        MetadataImage after = before.evolve(entry);
        requireKnownRules(after);
        image = after;
        for (MetadataLog.Listener listener : listeners) {
            listener.onApplied(entry, before, after);
        }
        return decision.reply();
    }

    /** Fails if the metadata requires the decision rules of a newer release. */
    private static void requireKnownRules(MetadataImage image) {
        short level = image.rulesLevel();
        if (level > RulesLevels.SUPPORTED.max()) {
            throw new UnreadableMetadata(
                    ("the metadata was written by a newer version of Taffrail (%s is at %d, but this version"
                                    + " supports %s): start that version")
                            .formatted(RulesLevels.FEATURE, level, RulesLevels.SUPPORTED));
        }
    }

    void replace(MetadataImage snapshot) {
        requireKnownRules(snapshot);
        image = snapshot;
        for (MetadataLog.Listener listener : listeners) {
            listener.onSnapshot(snapshot);
        }
    }

    void lead(boolean isLeader) {
        for (MetadataLog.Listener listener : listeners) {
            listener.onLeadership(isLeader);
        }
    }
}

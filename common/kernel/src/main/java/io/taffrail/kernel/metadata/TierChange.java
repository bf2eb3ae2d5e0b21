package io.taffrail.kernel.metadata;

import java.util.UUID;

/**
 * A leader's request to change a partition's {@link TierImage}.
 *
 * @param tier the next version, or version 0 to move only the start offset
 */
public record TierChange(UUID topicId, int partition, int leaderEpoch, TierImage tier) {
    public static TierChange ofStart(UUID topicId, int partition, int leaderEpoch, long offset) {
        return new TierChange(topicId, partition, leaderEpoch, TierImage.empty(0, offset));
    }

    /** The result of this change. The start offset never decreases. */
    public TierImage applyTo(TierImage current) {
        if (tier.version() == 0) {
            return current.startingAt(tier.startOffset());
        }
        return tier.version() == current.version() + 1
                ? tier.startingAt(current.startOffset())
                : current;
    }

    public void write(FieldWriter out) {
        out.uuid(topicId);
        out.number(partition);
        out.number(leaderEpoch);
        tier.write(out);
    }

    public static TierChange read(FieldReader in) {
        return new TierChange(in.uuid(), in.integer(), in.integer(), TierImage.read(in));
    }
}

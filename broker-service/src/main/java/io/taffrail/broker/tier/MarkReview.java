package io.taffrail.broker.tier;

import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the listings of the brokers' marks show about copies of the cluster. Pure.
 *
 * @param seenMs when each mark of the last listing was first seen
 * @param firstSequences for each unregistered process, its newest mark in the first listing during
 *     which its broker did not restart
 * @param obsolete the marks to remove
 */
record MarkReview(
        Map<String, Long> seenMs,
        Map<UUID, Long> firstSequences,
        Verdict verdict,
        List<String> obsolete) {
    static final String COPY_RECORD = "copy-detected_";
    static final MarkReview NONE = new MarkReview(Map.of(), Map.of(), Verdict.UNKNOWN, List.of());

    private static final int STALE_INTERVALS = 4;

    enum Verdict {
        /** Only this cluster uses the folder, so its unused objects may be deleted. */
        ALONE,
        /** A process is not registered, or the metadata is too old to tell. */
        UNKNOWN,
        /** A copy of the cluster exists, and the folder has no record of that yet. */
        COPY_FOUND,
        COPY_RECORDED
    }

    /**
     * @param own the mark that this process wrote before the listing
     * @param before the metadata before the listing
     * @param isCurrent whether {@code image} is newer than the listing
     * @param beganMs the stopwatch before the listing
     * @param endedMs the stopwatch after it
     */
    record Round(
            BrokerMark own,
            List<String> names,
            MetadataImage before,
            MetadataImage image,
            boolean isCurrent,
            long beganMs,
            long endedMs) {

        /** Whether the same process of a broker, or none, was registered before and after. */
        boolean keptProcess(int brokerId) {
            return isCurrent && Objects.equals(process(before, brokerId), process(image, brokerId));
        }

        private static @Nullable UUID process(MetadataImage metadata, int brokerId) {
            NodeImage node = metadata.node(brokerId);
            return node == null ? null : node.incarnationId();
        }
    }

    MarkReview next(Round round) {
        var seen = new HashMap<String, Long>();
        var sequences = new HashMap<UUID, Long>();
        var removed = new ArrayList<String>();
        boolean hasStranger = false;
        boolean hasCopy = verdict == Verdict.COPY_FOUND;
        for (String name : round.names) {
            BrokerMark mark = BrokerMark.parse(name);
            if (mark == null) {
                continue;
            }
            long firstMs = seenMs.getOrDefault(name, round.endedMs);
            seen.put(name, firstMs);
            if (mark.incarnationId().equals(round.own.incarnationId())) {
                if (!name.equals(round.own.toString())) {
                    removed.add(name);
                }
                continue;
            }
            boolean isStranger = !mark.isRegistered(round.image);
            hasStranger |= isStranger;
            Long first = firstSequences.get(mark.incarnationId());
            // If the broker restarted during the round, this process may have run for long after
            // the listing.
            if (isStranger && (first != null || round.keptProcess(mark.nodeId()))) {
                sequences.merge(
                        mark.incarnationId(),
                        Objects.requireNonNullElse(first, mark.sequence()),
                        Math::max);
            }
            if (round.isCurrent
                    && isStranger
                    && (!mark.sharesHistory(round.image) || isRenewed(mark))) {
                hasCopy = true;
            } else if (round.isCurrent
                    && round.beganMs - firstMs > STALE_INTERVALS * mark.intervalMs()) {
                removed.add(name);
            }
        }
        return new MarkReview(seen, sequences, verdict(round, hasCopy, hasStranger), removed);
    }

    /**
     * A process that was replaced can write one last mark, but one that goes on is another
     * cluster's.
     */
    private boolean isRenewed(BrokerMark mark) {
        return mark.sequence()
                > firstSequences.getOrDefault(mark.incarnationId(), mark.sequence())
                        + STALE_INTERVALS;
    }

    private static Verdict verdict(Round round, boolean hasCopy, boolean hasStranger) {
        if (round.names.stream().anyMatch(name -> name.startsWith(COPY_RECORD))) {
            return Verdict.COPY_RECORDED;
        }
        if (hasCopy) {
            return Verdict.COPY_FOUND;
        }
        boolean isMember =
                round.own.isRegistered(round.image) && round.names.contains(round.own.toString());
        return round.isCurrent && isMember && !hasStranger ? Verdict.ALONE : Verdict.UNKNOWN;
    }

    /** After the record of the copy has been written. An operator may remove it from then on. */
    MarkReview recorded() {
        return new MarkReview(seenMs, firstSequences, Verdict.COPY_RECORDED, obsolete);
    }

    boolean hasCopy() {
        return verdict == Verdict.COPY_FOUND || verdict == Verdict.COPY_RECORDED;
    }
}

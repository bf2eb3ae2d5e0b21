package io.taffrail.controller.decide;

import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the partitions whose leadership should return to the preferred replica. Placement spreads
 * preferred replicas evenly, but each restart moves leadership away from a broker, and nothing else
 * moves it back.
 */
public final class LeaderBalance {

    /** The maximum number of elections per command, so that one command does not delay the log. */
    public static final int ELECTIONS_MAX = 1_000;

    private LeaderBalance() {}

    private static final class Share {
        private int preferredCount;
        private int elsewhereCount;
        private final List<PartitionName> electable = new ArrayList<>();
    }

    /**
     * The partitions that need a preferred election, at most {@link #ELECTIONS_MAX}.
     *
     * @param tolerancePercent the percentage of a broker's preferred partitions that others may
     *     lead before elections are due, 0..100
     */
    public static List<PartitionName> due(MetadataImage image, int tolerancePercent) {
        Map<Integer, Share> shares = new TreeMap<>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                count(image, shares, topic.name(), partition);
            }
        }
        var due = new ArrayList<PartitionName>();
        for (Share share : shares.values()) {
            boolean isImbalanced =
                    share.elsewhereCount * 100L > (long) tolerancePercent * share.preferredCount;
            if (isImbalanced) {
                due.addAll(share.electable);
            }
        }
        return due.size() <= ELECTIONS_MAX ? due : due.subList(0, ELECTIONS_MAX);
    }

    private static void count(
            MetadataImage image,
            Map<Integer, Share> shares,
            String topic,
            PartitionImage partition) {
        int preferred = partition.replicas().getFirst();
        Share share = shares.computeIfAbsent(preferred, _ -> new Share());
        share.preferredCount++;
        if (partition.leader() != preferred) {
            share.elsewhereCount++;
        }
        if (RequestedElections.isPreferredElectable(image, partition)) {
            share.electable.add(new PartitionName(topic, partition.partition()));
        }
    }
}

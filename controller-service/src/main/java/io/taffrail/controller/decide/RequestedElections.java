package io.taffrail.controller.decide;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.PartitionOutcome;
import io.taffrail.controller.command.CommandReply.PartitionOutcomes;
import io.taffrail.controller.command.ControllerCommand.ElectLeaders;
import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.controller.decide.ElectionRules.Elected;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.machine.Decision;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.MetadataEvent.ChangeReason;
import io.taffrail.kernel.metadata.MetadataEvent.PartitionChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Leader elections on request (KIP-183, KIP-460). A preferred election chooses the first replica.
 * An unclean election chooses any live replica of a leaderless partition and may lose records.
 * {@link ElectionRules} handles the elections caused by nodes joining and leaving.
 */
final class RequestedElections {

    private final MetadataImage image;
    private final boolean unclean;
    private final List<MetadataEvent> events = new ArrayList<>();
    private final List<PartitionOutcome> outcomes = new ArrayList<>();

    private RequestedElections(MetadataImage image, boolean unclean) {
        this.image = image;
        this.unclean = unclean;
    }

    /**
     * Decides each partition independently. As in Kafka, the response to a request for all
     * partitions omits those that need no election.
     */
    static Decision<MetadataEvent, CommandReply> elect(MetadataImage image, ElectLeaders command) {
        var elections = new RequestedElections(image, command.unclean());
        List<PartitionName> requested = command.partitions();
        boolean isForAll = requested == null;
        Set<PartitionName> names = isForAll ? all(image) : new LinkedHashSet<>(requested);
        for (PartitionName name : names) {
            Rejection rejection = elections.electOrReject(name);
            boolean isNeeded =
                    rejection == null || rejection.reason() != ErrorCode.ELECTION_NOT_NEEDED;
            if (isNeeded || !isForAll) {
                elections.outcomes.add(new PartitionOutcome(name, rejection));
            }
        }
        return new Decision<>(elections.events, new PartitionOutcomes(elections.outcomes));
    }

    /** Whether the preferred replica is eligible to lead, and is not the leader. */
    static boolean isPreferredElectable(MetadataImage image, PartitionImage partition) {
        int preferred = partition.replicas().getFirst();
        NodeImage node = image.node(preferred);
        return partition.leader() != preferred
                && partition.isr().contains(preferred)
                && node != null
                && node.isActive()
                && !DrainRules.isDraining(image, preferred);
    }

    private @Nullable Rejection electOrReject(PartitionName name) {
        TopicImage topic = image.topic(name.topic());
        PartitionImage partition = image.partition(name.topic(), name.partition());
        if (topic == null || partition == null) {
            return rejected(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic %s has no partition %d, or does not exist",
                    name.topic(),
                    name.partition());
        }
        int preferred = partition.replicas().getFirst();
        boolean hasRequestedLeader =
                unclean ? partition.hasLeader() : partition.leader() == preferred;
        if (hasRequestedLeader) {
            return rejected(
                    ErrorCode.ELECTION_NOT_NEEDED,
                    "partition %s-%d is already led by node %d",
                    name.topic(),
                    name.partition(),
                    partition.leader());
        }
        Elected elected =
                unclean
                        ? ElectionRules.electUnclean(image, topic.name(), partition)
                        : preferred(partition);
        if (elected != null) {
            events.add(new PartitionChanged(topic.id(), elected.partition(), elected.reason()));
            return null;
        }
        return unclean
                ? rejected(
                        ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE,
                        "none of the replicas %s of partition %s-%d is alive: start one",
                        partition.replicas(),
                        name.topic(),
                        name.partition())
                : rejected(
                        ErrorCode.PREFERRED_LEADER_NOT_AVAILABLE,
                        "node %d, the preferred replica of partition %s-%d, is not alive and in sync (ISR %s), or is"
                                + " being drained: start it, wait until it has caught up, or end its drain",
                        preferred,
                        name.topic(),
                        name.partition(),
                        partition.isr());
    }

    private @Nullable Elected preferred(PartitionImage partition) {
        return isPreferredElectable(image, partition)
                ? new Elected(
                        partition.withLeader(
                                partition.replicas().getFirst(), partition.isr(), partition.elr()),
                        ChangeReason.PREFERRED_LEADER_ELECTED)
                : null;
    }

    private static Set<PartitionName> all(MetadataImage image) {
        var names = new LinkedHashSet<PartitionName>();
        for (TopicImage topic : image.topics()) {
            for (PartitionImage partition : topic.partitions()) {
                names.add(new PartitionName(topic.name(), partition.partition()));
            }
        }
        return names;
    }

    private static Rejection rejected(ErrorCode reason, String message, Object... values) {
        return new Rejection(reason, message.formatted(values));
    }
}

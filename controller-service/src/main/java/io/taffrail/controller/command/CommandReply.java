package io.taffrail.controller.command;

import io.taffrail.controller.command.ControllerCommand.PartitionName;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.PartitionImage;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The result of applying a command. */
public sealed interface CommandReply {

    /** The command was rejected, and nothing changed. */
    record Rejected(Rejection rejected) implements CommandReply {
        public static Rejected because(ErrorCode reason, String message, Object... values) {
            return new Rejected(new Rejection(reason, message.formatted(values)));
        }
    }

    /** The command succeeded, and has no result data. */
    record Accepted() implements CommandReply {}

    record CreatedTopic(UUID topicId, int partitions, int replicationFactor)
            implements CommandReply {}

    /** The node is registered with that epoch. */
    record NodeAdmitted(long epoch) implements CommandReply {}

    /** One outcome per proposal, in the same order. */
    record IsrOutcomes(List<IsrOutcome> outcomes) implements CommandReply {
        public IsrOutcomes {
            outcomes = List.copyOf(outcomes);
        }
    }

    /** The outcome for each requested partition. */
    record PartitionOutcomes(List<PartitionOutcome> outcomes) implements CommandReply {
        public PartitionOutcomes {
            outcomes = List.copyOf(outcomes);
        }
    }

    /** The ACLs that each filter has removed. */
    record AclsRemoved(List<List<Acl>> byFilter) implements CommandReply {
        public AclsRemoved {
            byFilter = byFilter.stream().map(List::copyOf).toList();
        }
    }

    /**
     * @param partitionEpochs for each report, the partition epoch after it, or {@code
     *     ReplicaReport.REJECTED}
     */
    record ReportsApplied(List<Integer> partitionEpochs) implements CommandReply {
        public ReportsApplied {
            partitionEpochs = List.copyOf(partitionEpochs);
        }
    }

    record ProducerIds(long first, int count) implements CommandReply {}

    /**
     * @param rejection null if the proposal was accepted
     * @param state the partition's current state, or null if it does not exist
     */
    record IsrOutcome(@Nullable Rejection rejection, @Nullable PartitionImage state) {}

    /**
     * @param rejection null on success
     */
    record PartitionOutcome(PartitionName partition, @Nullable Rejection rejection) {}
}

package io.taffrail.controller.command;

import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.AclFilter;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.metadata.ConfigResource;
import io.taffrail.kernel.metadata.Endpoint;
import io.taffrail.kernel.metadata.ErasureReport;
import io.taffrail.kernel.metadata.ErasureRequest;
import io.taffrail.kernel.metadata.Loss;
import io.taffrail.kernel.metadata.MetadataEvent;
import io.taffrail.kernel.metadata.QueueChange;
import io.taffrail.kernel.metadata.ReplicaReport;
import io.taffrail.kernel.metadata.RulesLevels;
import io.taffrail.kernel.metadata.TierChange;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A requested metadata change, which is accepted or rejected when it is applied. */
public sealed interface ControllerCommand {

    /**
     * Assigns an id to a new cluster. It is the first command of every log.
     *
     * @param level the initial feature level. It is recorded because a later version that replays
     *     the log would otherwise start at a higher level, and reject the nodes that registered at
     *     the time
     */
    record CreateCluster(short level) implements ControllerCommand {

        /** Starts at the highest level that this version supports. */
        public CreateCluster() {
            this(RulesLevels.SUPPORTED.max());
        }
    }

    /**
     * @param partitions the partition count; ignored if {@code assignment} is given
     * @param replicationFactor ignored if {@code assignment} is given
     * @param assignment the brokers of each partition, or empty to let the controller place them
     * @param followsBrokers whether nobody chose the factor, so that it may rise with more brokers
     */
    record CreateTopic(
            String name,
            int partitions,
            int replicationFactor,
            List<List<Integer>> assignment,
            Map<String, String> configs,
            boolean followsBrokers)
            implements ControllerCommand {
        public CreateTopic(
                String name,
                int partitions,
                int replicationFactor,
                List<List<Integer>> assignment,
                Map<String, String> configs) {
            this(name, partitions, replicationFactor, assignment, configs, false);
        }

        public CreateTopic {
            assignment = assignment.stream().map(List::copyOf).toList();
            configs = new TreeMap<>(configs);
        }
    }

    record DeleteTopic(UUID topicId) implements ControllerCommand {}

    /**
     * @param total the new partition count
     * @param assignment the brokers of each new partition, or empty to let the controller place
     *     them
     */
    record CreatePartitions(String topic, int total, List<List<Integer>> assignment)
            implements ControllerCommand {
        public CreatePartitions {
            assignment = assignment.stream().map(List::copyOf).toList();
        }
    }

    /**
     * Changes the settings of one resource atomically.
     *
     * @param replacesAll whether settings that are not listed revert to their defaults
     */
    record AlterConfigs(ConfigResource resource, List<ConfigEdit> edits, boolean replacesAll)
            implements ControllerCommand {
        public AlterConfigs {
            edits = List.copyOf(edits);
        }
    }

    /**
     * @param clusterId the cluster that the node's data belongs to, or empty if it has none yet
     * @param levels the feature levels that the node supports; null while the cluster's level
     *     predates this field
     * @param settings the data-related settings that a broker declares; empty below level 7
     */
    record RegisterNode(
            int nodeId,
            String clusterId,
            UUID incarnationId,
            List<Endpoint> endpoints,
            @Nullable String rack,
            List<UUID> logDirectories,
            @Nullable RulesLevels levels,
            Map<String, String> settings)
            implements ControllerCommand {

        public RegisterNode(
                int nodeId,
                String clusterId,
                UUID incarnationId,
                List<Endpoint> endpoints,
                @Nullable String rack,
                List<UUID> logDirectories,
                @Nullable RulesLevels levels) {
            this(
                    nodeId,
                    clusterId,
                    incarnationId,
                    endpoints,
                    rack,
                    logDirectories,
                    levels,
                    Map.of());
        }

        /** A node of this version. */
        public RegisterNode(
                int nodeId,
                String clusterId,
                UUID incarnationId,
                List<Endpoint> endpoints,
                @Nullable String rack,
                List<UUID> logDirectories) {
            this(
                    nodeId,
                    clusterId,
                    incarnationId,
                    endpoints,
                    rack,
                    logDirectories,
                    RulesLevels.SUPPORTED);
        }

        public RegisterNode {
            endpoints = List.copyOf(endpoints);
            logDirectories = List.copyOf(logDirectories);
            settings =
                    levels == null
                            ? Map.of()
                            : Collections.unmodifiableMap(new TreeMap<>(settings));
        }
    }

    /** Fences a node that has stopped sending heartbeats, or has requested it. */
    record FenceNode(int nodeId, long epoch) implements ControllerCommand {}

    /** Unfences a node that is alive and has caught up with its own registration. */
    record UnfenceNode(int nodeId, long epoch) implements ControllerCommand {}

    /** Starts the controlled shutdown of a node. */
    record BeginShutdown(int nodeId, long epoch) implements ControllerCommand {}

    record UnregisterNode(int nodeId) implements ControllerCommand {}

    /** A leader's proposed ISR changes. Each partition is decided independently. */
    record AlterPartitions(int nodeId, long epoch, List<IsrProposal> proposals)
            implements ControllerCommand {
        public AlterPartitions {
            proposals = List.copyOf(proposals);
        }
    }

    /** A broker's reports on the state of its replicas. Each partition is decided independently. */
    record ReportReplicas(int nodeId, long epoch, List<ReplicaReport> reports)
            implements ControllerCommand {
        public ReportReplicas {
            reports = List.copyOf(reports);
        }
    }

    /** A leader's uploads and start offsets. Each partition is decided independently. */
    record ChangeTiers(int nodeId, List<TierChange> changes) implements ControllerCommand {
        public ChangeTiers {
            changes = List.copyOf(changes);
        }
    }

    /** Adds losses to their reports, and dismisses other reports. */
    record ChangeLosses(List<Loss> added, List<Loss.Key> dismissed) implements ControllerCommand {
        public ChangeLosses {
            added = List.copyOf(added);
            dismissed = List.copyOf(dismissed);
        }
    }

    /** Any such command also reviews the progress of all erasures. */
    record ChangeErasures(List<ErasureRequest> started, List<ErasureReport> reports)
            implements ControllerCommand {
        public ChangeErasures {
            started = List.copyOf(started);
            reports = List.copyOf(reports);
        }
    }

    /** Records queues and their deletions. Each change is decided independently. */
    record ChangeQueues(List<QueueChange> changes) implements ControllerCommand {
        public ChangeQueues {
            changes = List.copyOf(changes);
        }
    }

    record AllocateProducerIds(int nodeId, long epoch) implements ControllerCommand {}

    /**
     * @param level the new level; 0 disables the feature
     * @param mayDowngrade whether a level below the current one is allowed
     */
    record UpdateFeature(String feature, short level, boolean mayDowngrade)
            implements ControllerCommand {}

    /**
     * Elects leaders (KIP-183, KIP-460). Each partition is decided independently.
     *
     * @param unclean whether a partition without a leader may elect a replica that lacks
     *     acknowledged records; otherwise the preferred replica is elected
     * @param partitions null for all
     */
    record ElectLeaders(boolean unclean, @Nullable List<PartitionName> partitions)
            implements ControllerCommand {
        public ElectLeaders {
            partitions = partitions == null ? null : List.copyOf(partitions);
        }
    }

    /**
     * Reassigns partitions (KIP-455). Each partition is decided independently.
     *
     * @param mayResize whether a partition's replication factor may change (KIP-860)
     */
    record ReassignPartitions(boolean mayResize, List<Reassignment> reassignments)
            implements ControllerCommand {
        public ReassignPartitions {
            reassignments = List.copyOf(reassignments);
        }
    }

    /**
     * @param target the new replicas, the preferred leader first; null to cancel the reassignment
     */
    record Reassignment(PartitionName partition, @Nullable List<Integer> target) {
        public Reassignment {
            target = target == null ? null : List.copyOf(target);
        }
    }

    /** A change to credentials, permissions or quotas. */
    sealed interface AccessCommand extends ControllerCommand {}

    /** Adds ACLs atomically. Existing ones are unchanged. */
    record AddAcls(List<Acl> acls) implements AccessCommand {
        public AddAcls {
            acls = List.copyOf(acls);
        }
    }

    /** Removes every ACL that matches one of the filters when the command is applied. */
    record RemoveAcls(List<AclFilter> filters) implements AccessCommand {
        public RemoveAcls {
            filters = List.copyOf(filters);
        }
    }

    /** Changes a user's password, for one or more mechanisms. */
    record ChangePassword(String user, List<CredentialEdit> edits) implements AccessCommand {
        public ChangePassword {
            edits = List.copyOf(edits);
        }
    }

    /**
     * @param credential null deletes it
     */
    record CredentialEdit(String mechanism, @Nullable ScramCredential credential) {}

    /** Changes quotas of one entity atomically. Its other quotas are unchanged. */
    record ChangeQuotas(QuotaEntity entity, List<QuotaEdit> edits) implements AccessCommand {
        public ChangeQuotas {
            edits = List.copyOf(edits);
        }
    }

    /**
     * @param value null deletes it
     */
    record QuotaEdit(String key, @Nullable Double value) {}

    /**
     * @param key null revokes it
     */
    record ChangeApiKey(String id, @Nullable ApiKey key) implements AccessCommand {}

    record ChangeAccess(AccessChange change) implements AccessCommand {}

    /** Adds the users, ACLs, quotas, webhooks and group settings of a backup. */
    record ImportMetadata(List<MetadataEvent> events) implements AccessCommand {
        public ImportMetadata {
            events = List.copyOf(events);
        }
    }

    /** A partition, identified by its topic's name. */
    record PartitionName(String topic, int partition) {}

    /**
     * @param value the value to set, or the list elements to append or subtract; null to delete
     */
    record ConfigEdit(String key, Operation operation, @Nullable String value) {
        /** Kafka's operations; the last two are for lists. */
        public enum Operation {
            SET,
            DELETE,
            APPEND,
            SUBTRACT
        }
    }

    /**
     * @param leaderEpoch the sender's leader epoch
     * @param partitionEpoch the partition epoch that the sender knows; the proposal is stale if it
     *     has changed
     */
    record IsrProposal(
            UUID topicId,
            int partition,
            int leaderEpoch,
            int partitionEpoch,
            List<IsrMember> newIsr) {
        public IsrProposal {
            newIsr = List.copyOf(newIsr);
        }
    }

    /**
     * @param nodeEpoch the replica's node epoch as last seen by the leader, or -1 if it is unknown
     */
    record IsrMember(int nodeId, long nodeEpoch) {}
}

package io.taffrail.kernel.metadata;

import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.Account;
import io.taffrail.kernel.access.Acl;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.GroupList;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.QuotaEntity;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.access.Webhook;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A decided change to the metadata. Events carry results, never requests: applying them needs no
 * rules and no clock, and yields the same image everywhere.
 */
public sealed interface MetadataEvent {

    /** An event about topics and their partitions. */
    sealed interface TopicEvent extends MetadataEvent {}

    /** An event about brokers and gateways. */
    sealed interface NodeEvent extends MetadataEvent {}

    /** An event about access control and quotas. */
    sealed interface AccessEvent extends MetadataEvent {}

    /** An event that affects only the {@link RecoveryImage}. */
    sealed interface RecoveryEvent extends MetadataEvent {}

    /** A cluster's first event. */
    record ClusterCreated(String clusterId) implements MetadataEvent {}

    record TopicCreated(TopicImage topic) implements TopicEvent {}

    record TopicDeleted(UUID topicId, String name) implements TopicEvent {}

    record PartitionsAdded(UUID topicId, List<PartitionImage> partitions) implements TopicEvent {
        public PartitionsAdded {
            partitions = List.copyOf(partitions);
        }
    }

    /** A change of leader, ISR, assignment or coordinator. Carries the partition's new state. */
    record PartitionChanged(UUID topicId, PartitionImage partition, ChangeReason reason)
            implements TopicEvent {}

    /**
     * A change of a partition's records in object storage, or of its start offset.
     *
     * @param tier {@link TierImage#NONE} removes the entry
     */
    record TierChanged(UUID topicId, int partition, TierImage tier) implements TopicEvent {}

    /**
     * Records were lost, or their report was dismissed.
     *
     * @param report {@link LossReport#NONE} removes the entry
     */
    record LossChanged(Loss.Key key, LossReport report) implements TopicEvent {}

    /** An event that affects only the {@link ErasuresImage}. */
    sealed interface ErasureEvent extends TopicEvent {}

    record ErasureRecorded(Erasure erasure) implements ErasureEvent {}

    record ErasureProgressed(long sequence, ErasureProgress progress) implements ErasureEvent {}

    /** Removes an erasure with its key digests. Those topics remember only its sequence. */
    record ErasureForgotten(long sequence, List<UUID> topicIds) implements ErasureEvent {
        public ErasureForgotten {
            topicIds = List.copyOf(topicIds);
        }
    }

    /**
     * One setting of one resource.
     *
     * @param value the new value, or null when the override was removed
     */
    record ConfigChanged(ConfigResource resource, String key, @Nullable String value)
            implements MetadataEvent {}

    record NodeRegistered(NodeImage node) implements NodeEvent {}

    record NodeFenced(int nodeId, long epoch) implements NodeEvent {}

    record NodeUnfenced(int nodeId, long epoch) implements NodeEvent {}

    /** The node requested a controlled shutdown and is handing over its leaderships. */
    record NodeShutdownBegun(int nodeId, long epoch) implements NodeEvent {}

    record NodeUnregistered(int nodeId) implements NodeEvent {}

    /** The ids {@code [firstProducerId, firstProducerId + count)} belong to that node. */
    record ProducerIdsAllocated(int nodeId, long firstProducerId, int count)
            implements MetadataEvent {}

    /**
     * A feature was finalized at a new level.
     *
     * @param level the new level; 0 disables the feature
     */
    record FeatureLevelChanged(String feature, short level) implements MetadataEvent {}

    /**
     * A broker has reported its replica of a partition that has no leader.
     *
     * @param wasEligible whether the replica left the ISR or ELR because of its report
     */
    record ReplicaReported(
            UUID topicId,
            int partition,
            int nodeId,
            long nodeEpoch,
            boolean wasEligible,
            LogReport log)
            implements RecoveryEvent {}

    /**
     * Occurs only in snapshots: the state that earlier events have left in the {@link
     * RecoveryImage}.
     */
    record RecoveryRestored(
            List<TopicDeleted> deletions,
            List<Integer> stoppedNodes,
            List<Integer> checkpointingNodes,
            EntryTimes times)
            implements RecoveryEvent {
        public RecoveryRestored {
            deletions = List.copyOf(deletions);
            stoppedNodes = List.copyOf(stoppedNodes);
            checkpointingNodes = List.copyOf(checkpointingNodes);
        }
    }

    /** Occurs in snapshots only: the leader epoch of a partition's last unclean election. */
    record UncleanEpochRestored(UUID topicId, int partition, int leaderEpoch)
            implements RecoveryEvent {}

    record AclAdded(Acl acl) implements AccessEvent {}

    record AclRemoved(Acl acl) implements AccessEvent {}

    /**
     * A user's credential for one mechanism.
     *
     * @param credential null if it was deleted
     */
    record CredentialChanged(String user, String mechanism, @Nullable ScramCredential credential)
            implements AccessEvent {}

    /**
     * @param value null if the quota was removed
     */
    record QuotaChanged(QuotaEntity entity, String key, @Nullable Double value)
            implements AccessEvent {}

    /**
     * @param key null if it was revoked
     */
    record ApiKeyChanged(String id, @Nullable ApiKey key) implements AccessEvent {}

    record AccountChanged(String user, Account account) implements AccessEvent {}

    /**
     * @param list null deletes it
     */
    record GroupListChanged(String id, @Nullable GroupList list) implements AccessEvent {}

    record TokenSecretChanged(@Nullable String secret) implements AccessEvent {

        @Override
        public String toString() {
            return "TokenSecretChanged";
        }
    }

    /**
     * @param webhook null if it was deleted
     */
    record WebhookChanged(Webhook.Id id, @Nullable Webhook webhook) implements AccessEvent {}

    /**
     * @param endpoint null if it was deleted
     */
    record InboundChanged(InboundEndpoint.Id id, @Nullable InboundEndpoint endpoint)
            implements AccessEvent {}

    /** Changes no state; it exists only for the audit history. */
    record Audited(AccessChange.Audit audit) implements AccessEvent {}

    /** Why a partition changed, for display. */
    enum ChangeReason {
        LEADER_FENCED,
        LEADER_SHUTTING_DOWN,
        LEADER_RETURNED,
        LEADER_ELECTED,
        ISR_SHRUNK,
        ISR_EXPANDED,
        REPLICA_FENCED,
        /** A replica outside the ISR that has all committed records was elected (KIP-966). */
        ELIGIBLE_LEADER_ELECTED,
        /**
         * A replica that may lack acknowledged records was elected, because its topic allows it.
         */
        UNCLEAN_LEADER_ELECTED,
        /** A replica has returned without its disk. */
        REPLICA_LOST,
        /** Enough replicas are in sync again, so the ELR was cleared. */
        ELR_CLEARED,
        /** The preferred replica was elected, by an operator or by automatic leader balancing. */
        PREFERRED_LEADER_ELECTED,
        /** A reassignment has started (KIP-455). */
        REASSIGNMENT_BEGUN,
        /** The new replicas are in place, and the old ones are removed. */
        REASSIGNMENT_COMPLETED,
        /** The partition reverts to its original replicas. */
        REASSIGNMENT_CANCELLED,
        /** The leader is being drained, and another replica can lead. */
        LEADER_DRAINED,
        /** Another gateway, or none, is the coordinator; the leader is unchanged. */
        COORDINATOR_CHANGED,
        /** A replica may lack records or cannot open its log, and is no longer eligible. */
        REPLICA_INCOMPLETE,
        /** No replica was eligible, so the one with the longest log was elected. */
        LONGEST_LOG_ELECTED
    }
}

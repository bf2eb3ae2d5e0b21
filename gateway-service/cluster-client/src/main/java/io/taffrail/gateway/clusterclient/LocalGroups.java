package io.taffrail.gateway.clusterclient;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The groups in the coordinator partitions that this gateway owns, read from its local state. Each
 * group belongs to exactly one gateway.
 */
public interface LocalGroups {

    /** Omits the groups of coordinator partitions that are still loading. Never fails. */
    CompletableFuture<List<LocalGroup>> survey();

    /**
     * The status of a group.
     *
     * @param rebalances its rebalance count, which survives a change of coordinator and restarts at
     *     0 when the group is deleted
     * @param committed the next offset to read in each partition
     * @param assigned the partitions assigned to its members; empty if unknown
     */
    record LocalGroup(
            String group,
            int members,
            long rebalances,
            Map<TopicPartition, Long> committed,
            Set<TopicPartition> assigned) {}
}

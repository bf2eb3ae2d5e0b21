package io.taffrail.gateway.clusterclient;

import io.taffrail.kernel.access.Access;

/**
 * Cluster clients that act with a user's permissions. Before a request leaves the gateway, it is
 * authorized by the rules that a listener applies to the same Kafka API. A denied request gets
 * Kafka's error, such as TOPIC_AUTHORIZATION_FAILED, and resources that the user may not see are
 * omitted. The history records the user.
 *
 * <p>The caller must authorize access to metadata, and to records that the gateway reads and
 * writes, with the same {@link Access}.
 */
public interface AuthorizedClients {

    ClusterAdmin admin(Access user);

    ClusterOperations operations(Access user);

    AccessAdmin accessAdmin(Access user);

    GroupCalls groups(Access user);

    GroupAdmin groupDirectory(Access user);

    TransactionDirectory transactionDirectory(Access user);

    RecordDeletion deletions(Access user);

    BrokerProbe brokerProbe(Access user);

    ClusterHistory history(Access user);
}

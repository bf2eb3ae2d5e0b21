package io.taffrail.protocol.access;

import static io.taffrail.kernel.access.Operation.ALTER;
import static io.taffrail.kernel.access.Operation.ALTER_CONFIGS;
import static io.taffrail.kernel.access.Operation.CLUSTER_ACTION;
import static io.taffrail.kernel.access.Operation.DESCRIBE;
import static io.taffrail.kernel.access.Operation.DESCRIBE_CONFIGS;
import static io.taffrail.kernel.access.Operation.IDEMPOTENT_WRITE;
import static io.taffrail.protocol.access.Permissions.onCluster;
import static org.apache.kafka.common.protocol.Errors.CLUSTER_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.GROUP_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.TOPIC_AUTHORIZATION_FAILED;
import static org.apache.kafka.common.protocol.Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AllocateProducerIdsRequestData;
import org.apache.kafka.common.message.AlterClientQuotasRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData.ScramCredentialDeletion;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeClientQuotasRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.message.DescribeQuorumRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.EnvelopeRequestData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterControllerRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** A request of each API that requires permissions, with those permissions. */
final class RuledRequests {

    private RuledRequests() {}

    /**
     * @param denial the error if one of its permissions is missing
     */
    record Row(int version, Supplier<ApiMessage> request, Errors denial, String... permissions) {

        @Override
        public String toString() {
            return request.get().getClass().getSimpleName() + " v" + version;
        }
    }

    private static Row row(
            int version, Supplier<ApiMessage> request, Errors denial, String... permissions) {
        return new Row(version, request, denial, permissions);
    }

    private static Row cluster(int version, Supplier<ApiMessage> request, String right) {
        return new Row(version, request, CLUSTER_AUTHORIZATION_FAILED, right);
    }

    static Stream<Row> all() {
        return Stream.of(ofRecords(), ofGroups(), ofTheCluster(), ofAccess(), ofNodes())
                .flatMap(rows -> rows);
    }

    private static Stream<Row> ofRecords() {
        return Stream.of(
                cluster(4, RuledRequests::initProducerId, onCluster(IDEMPOTENT_WRITE)),
                cluster(4, RuledRequests::initProducerId, "WRITE TOPIC orders"),
                row(
                        4,
                        () -> new InitProducerIdRequestData().setTransactionalId("tx"),
                        TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                        "WRITE TRANSACTIONAL_ID tx"),
                row(
                        3,
                        () -> new FindCoordinatorRequestData().setKey("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "DESCRIBE GROUP shop"),
                row(
                        4,
                        () -> new FindCoordinatorRequestData().setCoordinatorKeys(List.of("shop")),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        4,
                        () ->
                                new FindCoordinatorRequestData()
                                        .setKeyType((byte) 1)
                                        .setCoordinatorKeys(List.of("tx")),
                        TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
                        "DESCRIBE TRANSACTIONAL_ID tx"));
    }

    private static ApiMessage initProducerId() {
        return new InitProducerIdRequestData().setTransactionalId(null);
    }

    private static Stream<Row> ofGroups() {
        return Stream.of(
                row(
                        7,
                        () -> new JoinGroupRequestData().setGroupId("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        5,
                        () -> new SyncGroupRequestData().setGroupId("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        4,
                        () -> new HeartbeatRequestData().setGroupId("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        4,
                        () -> new LeaveGroupRequestData().setGroupId("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        0,
                        () -> new ConsumerGroupHeartbeatRequestData().setGroupId("shop"),
                        GROUP_AUTHORIZATION_FAILED,
                        "READ GROUP shop"),
                row(
                        0,
                        () ->
                                new ConsumerGroupHeartbeatRequestData()
                                        .setGroupId("shop")
                                        .setSubscribedTopicNames(List.of("orders")),
                        TOPIC_AUTHORIZATION_FAILED,
                        "READ GROUP shop",
                        "DESCRIBE TOPIC orders"),
                row(
                        1,
                        RuledRequests::streamsJoin,
                        TOPIC_AUTHORIZATION_FAILED,
                        "READ GROUP shop",
                        "DESCRIBE TOPIC orders",
                        "DESCRIBE TOPIC shop-log"),
                row(
                        1,
                        () -> new StreamsGroupDescribeRequestData().setGroupIds(List.of("shop")),
                        GROUP_AUTHORIZATION_FAILED,
                        "DESCRIBE GROUP shop"),
                row(
                        0,
                        () -> new ConsumerGroupDescribeRequestData().setGroupIds(List.of("shop")),
                        GROUP_AUTHORIZATION_FAILED,
                        "DESCRIBE GROUP shop"),
                row(
                        5,
                        () -> new DescribeGroupsRequestData().setGroups(List.of("shop")),
                        GROUP_AUTHORIZATION_FAILED,
                        "DESCRIBE GROUP shop"),
                row(
                        2,
                        () -> new DeleteGroupsRequestData().setGroupsNames(List.of("shop")),
                        GROUP_AUTHORIZATION_FAILED,
                        "DELETE GROUP shop"),
                row(
                        8,
                        RuledRequests::offsetCommit,
                        TOPIC_AUTHORIZATION_FAILED,
                        "READ GROUP shop",
                        "READ TOPIC orders"),
                row(
                        0,
                        RuledRequests::offsetDelete,
                        TOPIC_AUTHORIZATION_FAILED,
                        "DELETE GROUP shop",
                        "READ TOPIC orders"));
    }

    private static ApiMessage offsetCommit() {
        return new OffsetCommitRequestData()
                .setGroupId("shop")
                .setTopics(
                        List.of(
                                new OffsetCommitRequestTopic()
                                        .setName("orders")
                                        .setPartitions(
                                                List.of(new OffsetCommitRequestPartition()))));
    }

    private static ApiMessage offsetDelete() {
        var topics = new OffsetDeleteRequestTopicCollection();
        topics.add(
                new OffsetDeleteRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetDeleteRequestPartition())));
        return new OffsetDeleteRequestData().setGroupId("shop").setTopics(topics);
    }

    private static Stream<Row> ofTheCluster() {
        return Stream.of(
                cluster(1, ListConfigResourcesRequestData::new, onCluster(DESCRIBE_CONFIGS)),
                cluster(2, ElectLeadersRequestData::new, onCluster(ALTER)),
                cluster(0, AlterPartitionReassignmentsRequestData::new, onCluster(ALTER)),
                cluster(0, ListPartitionReassignmentsRequestData::new, onCluster(DESCRIBE)),
                cluster(4, DescribeLogDirsRequestData::new, onCluster(DESCRIBE)),
                cluster(2, DescribeQuorumRequestData::new, onCluster(DESCRIBE)),
                cluster(0, UnregisterBrokerRequestData::new, onCluster(ALTER)),
                cluster(0, UnregisterControllerRequestData::new, onCluster(ALTER)),
                cluster(1, UpdateFeaturesRequestData::new, onCluster(ALTER)),
                cluster(0, AddRaftVoterRequestData::new, onCluster(ALTER)),
                cluster(0, RemoveRaftVoterRequestData::new, onCluster(ALTER)));
    }

    private static Stream<Row> ofAccess() {
        return Stream.of(
                cluster(
                        3,
                        () ->
                                new DescribeAclsRequestData()
                                        .setResourceTypeFilter((byte) 1)
                                        .setPatternTypeFilter((byte) 1)
                                        .setOperation((byte) 1)
                                        .setPermissionType((byte) 1),
                        onCluster(DESCRIBE)),
                cluster(3, RuledRequests::createAcls, onCluster(ALTER)),
                cluster(3, RuledRequests::deleteAcls, onCluster(ALTER)),
                cluster(
                        0,
                        () ->
                                new DescribeUserScramCredentialsRequestData()
                                        .setUsers(List.of(new UserName().setName("bob"))),
                        onCluster(DESCRIBE)),
                cluster(
                        0,
                        () ->
                                new AlterUserScramCredentialsRequestData()
                                        .setDeletions(
                                                List.of(
                                                        new ScramCredentialDeletion()
                                                                .setName("bob")
                                                                .setMechanism((byte) 1))),
                        onCluster(ALTER)),
                cluster(1, DescribeClientQuotasRequestData::new, onCluster(DESCRIBE_CONFIGS)),
                cluster(
                        1,
                        () ->
                                new AlterClientQuotasRequestData()
                                        .setEntries(
                                                List.of(
                                                        new AlterClientQuotasRequestData
                                                                .EntryData())),
                        onCluster(ALTER_CONFIGS)));
    }

    private static ApiMessage createAcls() {
        return new CreateAclsRequestData()
                .setCreations(
                        List.of(
                                new AclCreation()
                                        .setResourceType((byte) 2)
                                        .setResourceName("orders")
                                        .setResourcePatternType((byte) 3)
                                        .setPrincipal("User:bob")
                                        .setHost("*")
                                        .setOperation((byte) 3)
                                        .setPermissionType((byte) 3)));
    }

    private static ApiMessage deleteAcls() {
        return new DeleteAclsRequestData()
                .setFilters(
                        List.of(
                                new DeleteAclsFilter()
                                        .setResourceTypeFilter((byte) 1)
                                        .setPatternTypeFilter((byte) 1)
                                        .setOperation((byte) 1)
                                        .setPermissionType((byte) 1)));
    }

    private static Stream<Row> ofNodes() {
        return Stream.of(
                cluster(1, BrokerRegistrationRequestData::new, onCluster(CLUSTER_ACTION)),
                cluster(0, BrokerHeartbeatRequestData::new, onCluster(CLUSTER_ACTION)),
                cluster(2, AlterPartitionRequestData::new, onCluster(CLUSTER_ACTION)),
                cluster(0, AllocateProducerIdsRequestData::new, onCluster(CLUSTER_ACTION)),
                cluster(
                        0,
                        () ->
                                new EnvelopeRequestData()
                                        .setRequestData(ByteBuffer.allocate(0))
                                        .setClientHostAddress(new byte[4]),
                        onCluster(CLUSTER_ACTION)));
    }

    private static StreamsGroupHeartbeatRequestData streamsJoin() {
        var changelog = new StreamsGroupHeartbeatRequestData.TopicInfo().setName("shop-log");
        var subtopology =
                new StreamsGroupHeartbeatRequestData.Subtopology()
                        .setSourceTopics(List.of("orders"))
                        .setStateChangelogTopics(List.of(changelog));
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("shop")
                .setTopology(
                        new StreamsGroupHeartbeatRequestData.Topology()
                                .setSubtopologies(List.of(subtopology)));
    }
}

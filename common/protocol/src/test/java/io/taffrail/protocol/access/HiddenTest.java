package io.taffrail.protocol.access;

import static io.taffrail.protocol.access.Permissions.onCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.kernel.access.Operation;
import io.taffrail.kernel.metadata.MetadataImage;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Assignment;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.DescribedGroup;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.Member;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData.TopicPartitions;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData.ListedGroup;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseTopic;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestTopics;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData.OffsetFetchResponseTopics;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Listings omit the resources that the caller may not describe. */
class HiddenTest {

    @Test
    void aListOfAllTopicsHasOnlyThoseThatTheCallerMayDescribe() {
        var all = new MetadataResponseData();
        Stream.of("orders", "secrets")
                .forEach(name -> all.topics().add(new MetadataResponseTopic().setName(name)));

        var seen =
                (MetadataResponseData)
                        seen(
                                new MetadataRequestData().setTopics(null),
                                12,
                                all,
                                "READ TOPIC orders");

        assertThat(seen.topics()).extracting(MetadataResponseTopic::name).containsExactly("orders");
    }

    @Test
    void aListOfGroupsIsFilteredUnlessTheCallerMayDescribeTheCluster() {
        assertThat(groups("READ GROUP shop")).containsExactly("shop");
        assertThat(groups(onCluster(Operation.DESCRIBE))).containsExactly("shop", "secret");
    }

    private static List<String> groups(String right) {
        var all =
                new ListGroupsResponseData()
                        .setGroups(
                                Stream.of("shop", "secret")
                                        .map(id -> new ListedGroup().setGroupId(id))
                                        .toList());
        var seen = (ListGroupsResponseData) seen(new ListGroupsRequestData(), 5, all, right);
        return seen.groups().stream().map(ListedGroup::groupId).toList();
    }

    @Test
    void allOffsetsOfAGroupIncludeOnlyTopicsThatTheCallerMayDescribe() {
        var all =
                new OffsetFetchResponseData()
                        .setGroups(
                                List.of(
                                        new OffsetFetchResponseGroup()
                                                .setGroupId("shop")
                                                .setTopics(
                                                        Stream.of("orders", "secrets")
                                                                .map(name ->
                                                                        new OffsetFetchResponseTopics()
                                                                                .setName(name))
                                                                .toList())));
        var request =
                new OffsetFetchRequestData()
                        .setGroups(
                                List.of(
                                        new OffsetFetchRequestGroup()
                                                .setGroupId("shop")
                                                .setTopics(null)));

        var seen =
                (OffsetFetchResponseData)
                        seen(request, 8, all, "READ GROUP shop", "READ TOPIC orders");

        assertThat(seen.groups().getFirst().topics())
                .extracting(OffsetFetchResponseTopics::name)
                .containsExactly("orders");
    }

    @Test
    void offsetsRequestedByNameAreRejectedByName() {
        var shop = new OffsetFetchResponseGroup().setGroupId("shop");
        var request =
                new OffsetFetchRequestData()
                        .setGroups(
                                List.of(
                                        requested("shop", "secrets"),
                                        requested("hidden", "orders")));

        Responses responses =
                Responses.to(
                        request,
                        8,
                        Permissions.of("READ GROUP shop", "READ TOPIC orders"),
                        MetadataImage.EMPTY,
                        new OffsetFetchResponseData().setGroups(List.of(shop)));

        assertThat(responses.errors())
                .containsEntry(Errors.TOPIC_AUTHORIZATION_FAILED, 1)
                .containsEntry(Errors.GROUP_AUTHORIZATION_FAILED, 1);
    }

    private static OffsetFetchRequestGroup requested(String group, String topic) {
        return new OffsetFetchRequestGroup()
                .setGroupId(group)
                .setTopics(
                        List.of(
                                new OffsetFetchRequestTopics()
                                        .setName(topic)
                                        .setPartitionIndexes(List.of(0))));
    }

    @Test
    void aGroupThatReadsAHiddenTopicIsNotDescribed() {
        assertThat(described("READ GROUP shop", "READ TOPIC orders"))
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(described("READ GROUP shop", "READ TOPIC orders", "READ TOPIC secrets"))
                .isZero();
    }

    private static short described(String... permissions) {
        var member =
                new Member()
                        .setAssignment(
                                new Assignment()
                                        .setTopicPartitions(
                                                Stream.of("orders", "secrets")
                                                        .map(name ->
                                                                new TopicPartitions()
                                                                        .setTopicName(name))
                                                        .toList()));
        var all =
                new ConsumerGroupDescribeResponseData()
                        .setGroups(
                                List.of(
                                        new DescribedGroup()
                                                .setGroupId("shop")
                                                .setMembers(List.of(member))));
        var request = new ConsumerGroupDescribeRequestData().setGroupIds(List.of("shop"));
        var seen = (ConsumerGroupDescribeResponseData) seen(request, 0, all, permissions);
        return seen.groups().getFirst().errorCode();
    }

    @Test
    void theCreatorOfATopicSeesItsSettingsOnlyWithPermission() {
        assertThat(created("CREATE TOPIC orders").numPartitions()).isEqualTo(-1);
        assertThat(created("CREATE TOPIC orders").topicConfigErrorCode())
                .isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        assertThat(created("CREATE TOPIC orders", "DESCRIBE_CONFIGS TOPIC orders").numPartitions())
                .isEqualTo(3);
    }

    private static CreatableTopicResult created(String... permissions) {
        var all = new CreateTopicsResponseData();
        all.topics().add(new CreatableTopicResult().setName("orders").setNumPartitions(3));
        var seen =
                (CreateTopicsResponseData)
                        seen(Requests.createTopics(List.of("orders")), 7, all, permissions);
        return seen.topics().find("orders");
    }

    private static ApiMessage seen(
            ApiMessage request, int version, ApiMessage all, String... permissions) {
        return Responses.to(request, version, Permissions.of(permissions), MetadataImage.EMPTY, all)
                .response();
    }
}

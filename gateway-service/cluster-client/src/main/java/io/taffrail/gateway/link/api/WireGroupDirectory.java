package io.taffrail.gateway.link.api;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.GroupDirectory;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.NodeImage;
import io.taffrail.protocol.api.Listeners;
import io.taffrail.protocol.wire.GroupRebalances;
import io.taffrail.protocol.wire.GroupRebalancesRequest;
import io.taffrail.protocol.wire.GroupRebalancesResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeResponseData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DeleteGroupsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsResponseData;
import org.apache.kafka.common.message.ListGroupsRequestData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestPartition;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopic;
import org.apache.kafka.common.message.OffsetDeleteRequestData.OffsetDeleteRequestTopicCollection;
import org.apache.kafka.common.message.OffsetDeleteResponseData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData.OffsetFetchRequestGroup;
import org.apache.kafka.common.message.OffsetFetchResponseData;

/**
 * Lists groups at every gateway, and describes a group at its coordinator: first as a KIP-848
 * group, and otherwise as a classic group.
 */
final class WireGroupDirectory implements GroupDirectory {

    private final Coordinators coordinators;
    private final GroupAnswers answers;
    private final WireStandings standings;
    private final NodeRequests requests;

    WireGroupDirectory(NodeRequests requests) {
        this.coordinators = new Coordinators(requests);
        this.answers = new GroupAnswers(coordinators, requests::image);
        this.standings = new WireStandings(coordinators, answers);
        this.requests = requests;
    }

    @Override
    public CompletableFuture<Answer<List<Listed>>> list() {
        return list(false);
    }

    /** Either the share groups or all others. */
    CompletableFuture<Answer<List<Listed>>> list(boolean isShare) {
        return coordinators.retrying(() -> listOnce(isShare));
    }

    private CompletableFuture<Answer<List<Listed>>> listOnce(boolean isShare) {
        if (!coordinators.areAllAssigned()) {
            // The groups of the missing coordinator would look deleted.
            return CompletableFuture.completedFuture(
                    Answer.refused(
                            ErrorCode.COORDINATOR_NOT_AVAILABLE,
                            "some groups have no coordinator yet: retry"));
        }
        CompletableFuture<Answer<List<Listed>>> all =
                CompletableFuture.completedFuture(Answer.of(List.of()));
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(list(gateway, isShare), WireGroupDirectory::both);
            }
        }
        return all;
    }

    /** Fails if either part failed, because a partial list would look complete. */
    private static Answer<List<Listed>> both(Answer<List<Listed>> one, Answer<List<Listed>> other) {
        if (one instanceof Answer.Given<List<Listed>> first
                && other instanceof Answer.Given<List<Listed>> second) {
            return Answer.of(joined(first.value(), second.value()));
        }
        return one instanceof Answer.Refused<List<Listed>> ? one : other;
    }

    private CompletableFuture<Answer<List<Listed>>> list(NodeImage gateway, boolean isShare) {
        return coordinators.ask(
                gateway,
                new ListGroupsRequestData(),
                ListGroupsResponseData.class,
                response -> {
                    if (Refusals.isError(response.errorCode())) {
                        return Refusals.of(
                                response.errorCode(), null, "groups of gateway " + gateway.id());
                    }
                    return Answer.of(
                            response.groups().stream()
                                    .filter(group -> group.groupType().equals("share") == isShare)
                                    .map(group ->
                                            new Listed(
                                                    group.groupId(),
                                                    group.groupState(),
                                                    group.groupType(),
                                                    group.protocolType()))
                                    .toList());
                });
    }

    @Override
    public CompletableFuture<Answer<Description>> describe(String group) {
        if (!coordinators.areNeeded()) {
            return CompletableFuture.completedFuture(
                    Answer.refused(
                            ErrorCode.GROUP_ID_NOT_FOUND, "group " + group + " does not exist"));
        }
        return coordinators
                .administer(
                        group,
                        new ConsumerGroupDescribeRequestData().setGroupIds(List.of(group)),
                        ConsumerGroupDescribeResponseData.class,
                        response -> answers.consumerGroup(response.groups().getFirst()))
                .thenCompose(answer ->
                        switch (answer) {
                            case Answer.Given<Description> _ ->
                                    CompletableFuture.completedFuture(answer);
                            case Answer.Refused<Description> refused ->
                                    Coordinators.isTemporary(refused)
                                            ? CompletableFuture.completedFuture(answer)
                                            : describeClassic(group);
                        });
    }

    private CompletableFuture<Answer<Description>> describeClassic(String group) {
        return coordinators.administer(
                group,
                new DescribeGroupsRequestData().setGroups(List.of(group)),
                DescribeGroupsResponseData.class,
                response -> answers.classicGroup(response.groups().getFirst()));
    }

    @Override
    public CompletableFuture<Answer<Map<TopicPartition, Long>>> offsets(String group) {
        var all = new OffsetFetchRequestGroup().setGroupId(group).setTopics(null);
        return coordinators.administer(
                group,
                new OffsetFetchRequestData().setGroups(List.of(all)),
                OffsetFetchResponseData.class,
                response -> answers.offsets(response.groups().getFirst()));
    }

    @Override
    public CompletableFuture<Map<String, Answer<Standing>>> standings(Collection<String> groups) {
        return coordinators.retrying(
                () -> standings.of(groups),
                all ->
                        coordinators.areNeeded()
                                && all.values().stream().anyMatch(Coordinators::isTemporary));
    }

    @Override
    public CompletableFuture<List<GroupRebalances>> rebalances() {
        CompletableFuture<List<GroupRebalances>> all = CompletableFuture.completedFuture(List.of());
        for (NodeImage gateway : requests.image().gateways()) {
            if (Listeners.kafkaEndpoint(gateway) != null) {
                all = all.thenCombine(rebalances(gateway), WireGroupDirectory::joined);
            }
        }
        return all;
    }

    private CompletableFuture<List<GroupRebalances>> rebalances(NodeImage gateway) {
        return coordinators
                .ask(
                        gateway,
                        new GroupRebalancesRequest(),
                        GroupRebalancesResponse.class,
                        response -> Answer.of(response.groups()))
                .thenApply(answer ->
                        answer instanceof Answer.Given<List<GroupRebalances>> given
                                ? given.value()
                                : List.of());
    }

    private static <T> List<T> joined(List<T> one, List<T> other) {
        List<T> joined = new ArrayList<>(one);
        joined.addAll(other);
        return joined;
    }

    @Override
    public CompletableFuture<Answer<Forgotten>> delete(String group) {
        return coordinators.administer(
                group,
                new DeleteGroupsRequestData().setGroupsNames(List.of(group)),
                DeleteGroupsResponseData.class,
                response -> {
                    short code = response.results().iterator().next().errorCode();
                    return Refusals.isError(code)
                            ? Refusals.of(code, null, "deleting group " + group)
                            : Answer.of(Forgotten.DONE);
                });
    }

    @Override
    public CompletableFuture<Answer<Forgotten>> forget(
            String group, Collection<TopicPartition> partitions) {
        var topics = new OffsetDeleteRequestTopicCollection();
        for (TopicPartition partition : partitions) {
            var topic = topics.find(partition.topic());
            if (topic == null) {
                topic = new OffsetDeleteRequestTopic().setName(partition.topic());
                topics.add(topic);
            }
            topic.partitions()
                    .add(
                            new OffsetDeleteRequestPartition()
                                    .setPartitionIndex(partition.partition()));
        }
        return coordinators.administer(
                group,
                new OffsetDeleteRequestData().setGroupId(group).setTopics(topics),
                OffsetDeleteResponseData.class,
                response -> {
                    short code = firstError(response);
                    return Refusals.isError(code)
                            ? Refusals.of(code, null, "deleting offsets of group " + group)
                            : Answer.of(Forgotten.DONE);
                });
    }

    private static short firstError(OffsetDeleteResponseData response) {
        short first = response.errorCode();
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                first = Refusals.isError(first) ? first : partition.errorCode();
            }
        }
        return first;
    }
}

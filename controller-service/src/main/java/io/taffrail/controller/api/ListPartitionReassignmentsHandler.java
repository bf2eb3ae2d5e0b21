package io.taffrail.controller.api;

import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData.ListPartitionReassignmentsTopics;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingPartitionReassignment;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData.OngoingTopicReassignment;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * ListPartitionReassignments 0 (KIP-455): the reassignments in progress, for the named partitions
 * or for all. Partitions that do not exist or are not being reassigned are omitted.
 */
final class ListPartitionReassignmentsHandler implements ApiHandler {

    private final Proposer proposer;

    ListPartitionReassignmentsHandler(Proposer proposer) {
        this.proposer = proposer;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.LIST_PARTITION_REASSIGNMENTS, 0, 0);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ListPartitionReassignmentsRequestData.class);
        if (!proposer.isLeader()) {
            ResponseError error =
                    ResponseError.of(
                            ErrorCode.NOT_CONTROLLER,
                            "this is not the active controller and may have stale metadata: query the active controller");
            exchange.respond(
                    new ListPartitionReassignmentsResponseData()
                            .setErrorCode(error.code())
                            .setErrorMessage(error.message()));
            return;
        }
        exchange.respond(
                new ListPartitionReassignmentsResponseData()
                        .setTopics(inProgress(proposer.image(), request.topics())));
    }

    private static List<OngoingTopicReassignment> inProgress(
            MetadataImage image, @Nullable List<ListPartitionReassignmentsTopics> requested) {
        var inProgress = new ArrayList<OngoingTopicReassignment>();
        if (requested == null) {
            for (TopicImage topic : image.topics()) {
                add(inProgress, topic, _ -> true);
            }
            return inProgress;
        }
        for (ListPartitionReassignmentsTopics wanted : requested) {
            TopicImage topic = image.topic(wanted.name());
            if (topic != null) {
                add(inProgress, topic, wanted.partitionIndexes()::contains);
            }
        }
        return inProgress;
    }

    private static void add(
            List<OngoingTopicReassignment> inProgress, TopicImage topic, IntPredicate isRequested) {
        List<OngoingPartitionReassignment> partitions =
                topic.partitions().stream()
                        .filter(PartitionImage::isReassigning)
                        .filter(partition -> isRequested.test(partition.partition()))
                        .map(partition ->
                                new OngoingPartitionReassignment()
                                        .setPartitionIndex(partition.partition())
                                        .setReplicas(partition.replicas())
                                        .setAddingReplicas(partition.addingReplicas())
                                        .setRemovingReplicas(partition.removingReplicas()))
                        .toList();
        if (!partitions.isEmpty()) {
            inProgress.add(
                    new OngoingTopicReassignment().setName(topic.name()).setPartitions(partitions));
        }
    }
}

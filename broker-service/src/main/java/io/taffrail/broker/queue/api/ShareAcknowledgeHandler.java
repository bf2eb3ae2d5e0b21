package io.taffrail.broker.queue.api;

import io.taffrail.broker.queue.Queues;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.server.ApiHandler;
import io.taffrail.protocol.server.ApiRange;
import io.taffrail.protocol.server.Exchange;
import io.taffrail.protocol.wire.QueueKey;
import io.taffrail.protocol.wire.QueueResult;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;

/** ShareAcknowledge 1–2 (KIP-932; KIP-1222 renewals). */
final class ShareAcknowledgeHandler implements ApiHandler {

    private final Queues queues;
    private final ShareSessions sessions;

    ShareAcknowledgeHandler(Queues queues, ShareSessions sessions) {
        this.queues = queues;
        this.sessions = sessions;
    }

    @Override
    public ApiRange range() {
        return ApiRange.of(ApiKeys.SHARE_ACKNOWLEDGE, 1, 2);
    }

    @Override
    public void handle(Exchange exchange) {
        var request = exchange.request(ShareAcknowledgeRequestData.class);
        var member =
                new ShareSessions.Member(
                        Objects.requireNonNullElse(request.groupId(), ""),
                        Objects.requireNonNullElse(request.memberId(), ""));
        Rejection rejection = sessions.validate(member);
        rejection =
                rejection != null
                        ? rejection
                        : sessions.resume(member, request.shareSessionEpoch());
        if (rejection != null) {
            exchange.respond(
                    new ShareAcknowledgeResponseData()
                            .setErrorCode(ErrorTable.code(rejection.reason()))
                            .setErrorMessage(rejection.message()));
            return;
        }
        var acknowledgements = new ShareAcknowledgements(request.isRenewAck());
        for (var topic : request.topics()) {
            for (var partition : topic.partitions()) {
                var key =
                        new QueueKey(
                                member.group(),
                                WireIds.java(topic.topicId()),
                                partition.partitionIndex());
                partition
                        .acknowledgementBatches()
                        .forEach(each ->
                                acknowledgements.add(
                                        key,
                                        each.firstOffset(),
                                        each.lastOffset(),
                                        each.acknowledgeTypes()));
            }
        }
        var unused =
                acknowledgements
                        .apply(exchange, queues, member.id())
                        .thenAccept(results ->
                                exchange.respond(response(request, member.group(), results)));
        if (request.shareSessionEpoch() == ShareSessions.CLOSE) {
            sessions.close(member);
        }
    }

    private ShareAcknowledgeResponseData response(
            ShareAcknowledgeRequestData request, String group, Map<QueueKey, QueueResult> results) {
        var response =
                new ShareAcknowledgeResponseData()
                        .setAcquisitionLockTimeoutMs((int) queues.settings(group).lockMs());
        for (var topic : request.topics()) {
            var ofTopic = new ShareAcknowledgeTopicResponse().setTopicId(topic.topicId());
            response.responses().add(ofTopic);
            for (var partition : topic.partitions()) {
                var data = new PartitionData().setPartitionIndex(partition.partitionIndex());
                data.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
                Rejection error =
                        results.getOrDefault(
                                        new QueueKey(
                                                group,
                                                WireIds.java(topic.topicId()),
                                                partition.partitionIndex()),
                                        QueueResult.DONE)
                                .error();
                ofTopic.partitions()
                        .add(
                                error == null
                                        ? data
                                        : data.setErrorCode(ShareAcknowledgements.code(error))
                                                .setErrorMessage(error.message()));
            }
        }
        return response;
    }
}

package io.taffrail.broker.api;

import io.taffrail.broker.partition.IsrProposals;
import io.taffrail.broker.partition.PartitionId;
import io.taffrail.broker.replication.LeaderState.Proposal;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.api.WireIds;
import io.taffrail.protocol.errors.ErrorTable;
import io.taffrail.protocol.link.ControllerLink;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends ISR proposals to the controller as AlterPartition requests (KIP-497). One request is in
 * flight at a time, and the next carries all proposals that have accumulated. A proposal is retried
 * until it gets a response, because only a response reveals the outcome.
 */
public final class WireIsrProposals implements IsrProposals {

    private static final int TIMEOUT_MS = 5_000;
    private static final long RETRY_MS = 50;

    /** Keeps a request within the controller's size limit; a proposal takes tens of bytes. */
    private static final int PROPOSALS_MAX = 2_000;

    private final ControllerLink link;
    private final int localId;
    private final Loop loop;

    // Owned by the loop.
    private final Map<PartitionId, PendingProposal> waiting = new LinkedHashMap<>();
    private boolean isSending;

    private record PendingProposal(
            PartitionId id,
            Proposal proposal,
            BooleanSupplier isWanted,
            Consumer<Outcome> onOutcome) {}

    public WireIsrProposals(ControllerLink link, int localId, Loop loop) {
        this.link = link;
        this.localId = localId;
        this.loop = loop;
    }

    @Override
    public void propose(
            PartitionId id,
            Proposal proposal,
            BooleanSupplier isWanted,
            Consumer<Outcome> onOutcome) {
        loop.execute(() -> {
            waiting.put(id, new PendingProposal(id, proposal, isWanted, onOutcome));
            loop.whenIdle(this::sendWaiting);
        });
    }

    private void sendWaiting() {
        waiting.values().removeIf(each -> !each.isWanted().getAsBoolean());
        if (isSending || waiting.isEmpty()) {
            return;
        }
        isSending = true;
        Map<Key, PendingProposal> sent = new LinkedHashMap<>();
        waiting.values().stream()
                .limit(PROPOSALS_MAX)
                .forEach(each ->
                        sent.put(
                                new Key(WireIds.wire(each.id().topicId()), each.id().partition()),
                                each));
        link.send(request(sent), TIMEOUT_MS, AlterPartitionResponseData.class)
                .whenComplete(
                        (response, failure) -> loop.execute(() -> onResponse(sent, response)));
    }

    private record Key(Uuid topicId, int partition) {}

    private AlterPartitionRequestData request(Map<Key, PendingProposal> sent) {
        Map<Uuid, AlterPartitionRequestData.TopicData> topics = new LinkedHashMap<>();
        sent.forEach((key, each) ->
                topics.computeIfAbsent(
                                key.topicId(),
                                id -> new AlterPartitionRequestData.TopicData().setTopicId(id))
                        .partitions()
                        .add(partition(each)));
        return new AlterPartitionRequestData()
                .setBrokerId(localId)
                .setBrokerEpoch(link.nodeEpoch())
                .setTopics(List.copyOf(topics.values()));
    }

    private static AlterPartitionRequestData.PartitionData partition(PendingProposal each) {
        List<AlterPartitionRequestData.BrokerState> members = new ArrayList<>();
        each.proposal()
                .members()
                .forEach((id, epoch) ->
                        members.add(
                                new AlterPartitionRequestData.BrokerState()
                                        .setBrokerId(id)
                                        .setBrokerEpoch(epoch)));
        return new AlterPartitionRequestData.PartitionData()
                .setPartitionIndex(each.id().partition())
                .setLeaderEpoch(each.proposal().leaderEpoch())
                .setPartitionEpoch(each.proposal().partitionEpoch())
                .setNewIsrWithEpochs(members);
    }

    private void onResponse(
            Map<Key, PendingProposal> sent, @Nullable AlterPartitionResponseData response) {
        isSending = false;
        if (response == null || response.errorCode() != Errors.NONE.code()) {
            loop.schedule(RETRY_MS, this::sendWaiting);
            return;
        }
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                PendingProposal pending =
                        sent.get(new Key(topic.topicId(), partition.partitionIndex()));
                if (pending != null && waiting.remove(pending.id(), pending)) {
                    pending.onOutcome().accept(outcome(pending.proposal(), partition));
                }
            }
        }
        if (sent.values().stream().anyMatch(waiting::containsValue)) {
            // Some proposals were missing from the response: retry after a delay to avoid a busy
            // loop.
            loop.schedule(RETRY_MS, this::sendWaiting);
        } else {
            sendWaiting();
        }
    }

    /**
     * A rejection includes the current state. A newer state takes precedence, because it may be
     * this proposal, accepted in an earlier attempt whose response was lost.
     */
    private static Outcome outcome(
            Proposal proposal, AlterPartitionResponseData.PartitionData partition) {
        boolean isNewer = partition.partitionEpoch() > proposal.partitionEpoch();
        if (partition.errorCode() == Errors.NONE.code() || isNewer) {
            return new Outcome.Decided(
                    partition.leaderEpoch(), partition.partitionEpoch(), partition.isr());
        }
        ErrorCode reason = ErrorTable.rejection(partition.errorCode());
        return new Outcome.Rejected(
                new Rejection(
                        reason == null ? ErrorCode.UNKNOWN_SERVER_ERROR : reason,
                        "the controller returned " + Errors.forCode(partition.errorCode())));
    }
}

package io.taffrail.controller.api;

import io.taffrail.controller.command.CommandReply;
import io.taffrail.controller.command.CommandReply.Rejected;
import io.taffrail.controller.command.ControllerCommand;
import io.taffrail.controller.command.ControllerCommand.DeleteTopic;
import io.taffrail.controller.decide.ClusterSize;
import io.taffrail.kernel.access.Caller;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.access.ClientQuotas;
import io.taffrail.protocol.server.Exchange;
import java.util.concurrent.CompletableFuture;

/** Proposes commands that create or delete partitions, within the client's mutation quota. */
final class Mutations {

    private final Proposer proposer;
    private final ClientQuotas quotas;
    private final Clock clock;

    Mutations(Proposer proposer, ClientQuotas quotas, Clock clock) {
        this.proposer = proposer;
        this.quotas = quotas;
        this.clock = clock;
    }

    /**
     * @param strictFrom the first version whose clients understand the quota error; older clients
     *     are served and then throttled (KIP-599)
     */
    OfRequest of(Exchange exchange, int strictFrom) {
        return new OfRequest(
                exchange.access().caller(),
                exchange.clientId(),
                exchange.version() >= strictFrom,
                quotas.areSet() && !exchange.isFromNode());
    }

    /** The mutations of one request. */
    final class OfRequest {

        private final Caller caller;
        private final String clientId;
        private final boolean isStrict;
        private final boolean isCounted;
        private final Proposer proposer = Mutations.this.proposer.forRequest();
        private volatile long throttleMs;

        private OfRequest(Caller caller, String clientId, boolean isStrict, boolean isCounted) {
            this.caller = caller;
            this.clientId = clientId;
            this.isStrict = isStrict;
            this.isCounted = isCounted;
        }

        /** The throttle time for the client, if its quota is known to be exceeded. */
        int throttleMs() {
            return (int) throttleMs;
        }

        CompletableFuture<CommandReply> submit(
                ControllerCommand command, long timeoutMs, boolean validateOnly) {
            String principal = caller.principal().toString();
            long partitions = isCounted ? partitions(proposer.image(), command) : 0;
            if (validateOnly || partitions <= 0) {
                return proposer.submit(command, principal, timeoutMs, validateOnly);
            }
            long spentMs = count(0);
            if (isStrict && spentMs > 0) {
                throttleMs = spentMs;
                return CompletableFuture.completedFuture(
                        Rejected.because(
                                ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                                "%s has exceeded its %s: retry in %d ms, or increase the quota",
                                caller.principal(),
                                QuotaKey.CONTROLLER_MUTATION_RATE.wireName(),
                                spentMs));
            }
            long afterMs = count(partitions);
            if (!isStrict) {
                throttleMs = afterMs;
            }
            return proposer.propose(command, principal, timeoutMs)
                    .whenComplete((reply, failure) -> {
                        if (failure != null || reply instanceof Rejected) {
                            count(-partitions);
                        }
                    });
        }

        private long count(long partitions) {
            return quotas.count(
                    caller.principal().name(),
                    clientId,
                    QuotaKey.CONTROLLER_MUTATION_RATE,
                    partitions,
                    clock.stopwatchMs());
        }
    }

    private static long partitions(MetadataImage image, ControllerCommand command) {
        if (command instanceof DeleteTopic deletion) {
            TopicImage topic = image.topic(deletion.topicId());
            return topic == null ? 0 : topic.partitions().size();
        }
        return ClusterSize.added(image, command);
    }
}

package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ClusterAdmin;
import io.taffrail.gateway.link.ClusterMetadata;
import io.taffrail.gateway.link.KeyedWrites;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends writes with an idempotency key to the gateway that has the key, which may be this one, and
 * again while that changes. Any number of attempts write the records once.
 */
public final class IdempotentWrites {

    /** How long a request waits for another one with its key. */
    private static final int UNDER_WAY_MS = 2_000;

    private static final Backoff BACKOFF = new Backoff(5, 100);

    private final TransactionPorts ports;
    private final ClusterMetadata metadata;
    private final KeyTopic topic;
    private final KeyShards own;
    private final KeyedWrites others;
    private final int nodeId;

    /**
     * @param own the keys that this gateway has
     * @param others asks other gateways
     */
    public IdempotentWrites(
            TransactionPorts ports,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            KeyShards own,
            KeyedWrites others,
            int nodeId) {
        this.ports = ports;
        this.metadata = metadata;
        this.topic = new KeyTopic(metadata, admin);
        this.own = own;
        this.others = others;
        this.nodeId = nodeId;
    }

    /**
     * Records that are committed.
     *
     * @param isRepeated whether an earlier request has written them
     */
    public record Written(boolean isRepeated, Places places) {}

    /**
     * Any thread.
     *
     * @return DUPLICATE_RESOURCE while another request with the key is under way, INVALID_RECORD
     *     when the key belongs to another request, REQUEST_TIMED_OUT when it is not known whether
     *     the records were written
     */
    public CompletableFuture<Answer<Written>> write(IdempotencyKey key, AtomicWrite write) {
        return send(new Sending(key, WriteCodec.toBytes(write)));
    }

    /** What an earlier request with the key has written, if there was one. Writes nothing. */
    public CompletableFuture<Answer<Optional<Written>>> find(IdempotencyKey key) {
        if (metadata.image().topic(IdempotencyTopic.NAME) == null) {
            return CompletableFuture.completedFuture(Answer.of(Optional.empty()));
        }
        return send(new Sending(key, new byte[0]))
                .thenApply(found ->
                        found instanceof Answer.Refused<Written>(Rejected why)
                                        && why.reason() == Refusals.unused().reason()
                                ? Answer.of(Optional.empty())
                                : found.map(Optional::of));
    }

    private CompletableFuture<Answer<Written>> send(Sending sending) {
        if (!ports.loop().offer(sending::send)) {
            return CompletableFuture.completedFuture(
                    Answer.refused(
                            Rejection.THROTTLING_QUOTA_EXCEEDED,
                            "the gateway has too many requests with an Idempotency-Key: retry in a second"));
        }
        return sending.answer;
    }

    /** One request. Lives on the loop. */
    private final class Sending {
        private final IdempotencyKey key;
        private final byte[] content;
        private final CompletableFuture<Answer<Written>> answer = new CompletableFuture<>();
        private final long startNs = ports.clock().nanoTime();
        private int attempts;

        /** Whether an attempt had no answer, and may have written the records. */
        private boolean isUndecided;

        Sending(IdempotencyKey key, byte[] content) {
            this.key = key;
            this.content = content;
        }

        void send() {
            int partitions = topic.partitions();
            if (partitions == 0) {
                onRefused(topic.obstacle());
                return;
            }
            int partition = Math.floorMod(key.key().low(), partitions);
            ask(new KeyedWrite(partition, key.key(), key.fingerprint(), content))
                    .thenAccept(outcome -> ports.loop().execute(() -> take(outcome)));
        }

        private CompletableFuture<Answer<KeyedOutcome>> ask(KeyedWrite write) {
            int owner = KeyShards.owner(write.partition(), metadata.image());
            if (owner == nodeId) {
                return own.submit(write);
            }
            return owner == PartitionImage.NO_COORDINATOR
                    ? CompletableFuture.completedFuture(
                            Answer.refused(
                                    Rejection.COORDINATOR_NOT_AVAILABLE,
                                    "no gateway owns the idempotency key yet: retry"))
                    : others.send(owner, write, ports.limits().deliveryTimeoutMs() / 2);
        }

        private void take(Answer<KeyedOutcome> outcome) {
            switch (outcome) {
                case Answer.Given<KeyedOutcome>(KeyedOutcome given) ->
                        answer.complete(
                                Answer.of(
                                        new Written(
                                                given.isRepeated(), Places.read(given.places()))));
                case Answer.Refused<KeyedOutcome>(Rejected why) -> onRefused(why);
            }
        }

        private void onRefused(Rejected why) {
            boolean isUnderWay = why.reason() == Rejection.DUPLICATE_RESOURCE;
            isUndecided |=
                    why.reason() == Rejection.NETWORK_EXCEPTION
                            || why.reason() == Rejection.REQUEST_TIMED_OUT;
            // What is under way may be an attempt of this very request.
            int patienceMs =
                    isUnderWay && !isUndecided ? UNDER_WAY_MS : ports.limits().deliveryTimeoutMs();
            long waitedMs = (ports.clock().nanoTime() - startNs) / 1_000_000;
            boolean isRetriable =
                    isUnderWay
                            || (TransactionPorts.mayRunAgain(why)
                                    && why.reason() != Rejection.THROTTLING_QUOTA_EXCEEDED);
            if (isRetriable && waitedMs < patienceMs) {
                ports.loop().schedule(BACKOFF.delayMs(++attempts), this::send);
            } else {
                answer.complete(
                        Answer.refused(isRetriable && isUndecided ? Refusals.undecided(why) : why));
            }
        }
    }
}

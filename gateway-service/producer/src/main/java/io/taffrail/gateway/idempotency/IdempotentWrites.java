package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.KeyedWrites;
import io.taffrail.gateway.transaction.AtomicWrite;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.metadata.IdempotencyTopic;
import io.taffrail.kernel.metadata.PartitionImage;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.KeyedOutcome;
import io.taffrail.protocol.wire.KeyedWrite;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends a write with an idempotency key to the gateway that owns the key, which may be this one,
 * and retries while ownership changes. The records are written once, however many attempts are
 * made.
 */
public final class IdempotentWrites {

    /** How long a request waits for another request with the same key. */
    private static final int IN_PROGRESS_WAIT_MS = 2_000;

    private static final Backoff BACKOFF = new Backoff(5, 100);

    private final TransactionPorts ports;
    private final ClusterMetadata metadata;
    private final KeyTopic topic;
    private final IdempotencyPartitions own;
    private final KeyedWrites others;
    private final int nodeId;

    /**
     * @param own the key partitions that this gateway owns
     * @param others sends writes to other gateways
     */
    public IdempotentWrites(
            TransactionPorts ports,
            ClusterMetadata metadata,
            ClusterAdmin admin,
            IdempotencyPartitions own,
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
     * Committed records.
     *
     * @param isRepeated whether an earlier request wrote them
     */
    public record Written(boolean isRepeated, RecordPositions places) {}

    /**
     * Thread-safe.
     *
     * @return DUPLICATE_RESOURCE while another request with the key is in progress, INVALID_RECORD
     *     if the key belongs to a different request, REQUEST_TIMED_OUT if it is unknown whether the
     *     records were written
     */
    public CompletableFuture<CallResult<Written>> write(IdempotencyKey key, AtomicWrite write) {
        return send(new Sending(key, WriteCodec.toBytes(write)));
    }

    /** The result of an earlier request with the key, if there was one. Writes nothing. */
    public CompletableFuture<CallResult<Optional<Written>>> find(IdempotencyKey key) {
        if (metadata.image().topic(IdempotencyTopic.NAME) == null) {
            return CompletableFuture.completedFuture(CallResult.of(Optional.empty()));
        }
        return send(new Sending(key, new byte[0]))
                .thenApply(found ->
                        found instanceof CallResult.Failure<Written>(Rejection why)
                                        && why.reason() == IdempotencyErrors.unused().reason()
                                ? CallResult.of(Optional.empty())
                                : found.map(Optional::of));
    }

    /** Creates the topic of the keys if necessary, by looking up a key that no request has. */
    public CompletableFuture<?> prepare() {
        var none = new KeyHash(0, 1);
        return send(new Sending(new IdempotencyKey(none, none), new byte[0]));
    }

    private CompletableFuture<CallResult<Written>> send(Sending sending) {
        if (!ports.loop().offer(sending::send)) {
            return CompletableFuture.completedFuture(
                    CallResult.failure(
                            ErrorCode.THROTTLING_QUOTA_EXCEEDED,
                            "the gateway has too many requests with an Idempotency-Key: retry in a second"));
        }
        return sending.result;
    }

    /** One request. Owned by the loop. */
    private final class Sending {
        private final IdempotencyKey key;
        private final byte[] content;
        private final CompletableFuture<CallResult<Written>> result = new CompletableFuture<>();
        private final long startNs = ports.clock().nanoTime();
        private int attempts;

        /** Whether an attempt got no response, and may have written the records. */
        private boolean isUndecided;

        Sending(IdempotencyKey key, byte[] content) {
            this.key = key;
            this.content = content;
        }

        void send() {
            int partitions = topic.partitions();
            if (partitions == 0) {
                onRejected(topic.unavailability());
                return;
            }
            int partition = Math.floorMod(key.key().low(), partitions);
            sendToOwner(new KeyedWrite(partition, key.key(), key.fingerprint(), content))
                    .thenAccept(outcome -> ports.loop().execute(() -> onOutcome(outcome)));
        }

        private CompletableFuture<CallResult<KeyedOutcome>> sendToOwner(KeyedWrite write) {
            int owner = IdempotencyPartitions.owner(write.partition(), metadata.image());
            if (owner == nodeId) {
                return own.submit(write);
            }
            return owner == PartitionImage.NO_COORDINATOR
                    ? CompletableFuture.completedFuture(
                            CallResult.failure(
                                    ErrorCode.COORDINATOR_NOT_AVAILABLE,
                                    "no gateway owns the idempotency key yet: retry"))
                    : others.send(owner, write, ports.limits().deliveryTimeoutMs() / 2);
        }

        private void onOutcome(CallResult<KeyedOutcome> outcome) {
            switch (outcome) {
                case CallResult.Success<KeyedOutcome>(KeyedOutcome given) ->
                        result.complete(
                                CallResult.of(
                                        new Written(
                                                given.isRepeated(),
                                                RecordPositions.read(given.positions()))));
                case CallResult.Failure<KeyedOutcome>(Rejection why) -> onRejected(why);
            }
        }

        private void onRejected(Rejection why) {
            boolean isInProgress = why.reason() == ErrorCode.DUPLICATE_RESOURCE;
            isUndecided |=
                    why.reason() == ErrorCode.NETWORK_EXCEPTION
                            || why.reason() == ErrorCode.REQUEST_TIMED_OUT;
            // The request in progress may be an earlier attempt of this one.
            int timeoutMs =
                    isInProgress && !isUndecided
                            ? IN_PROGRESS_WAIT_MS
                            : ports.limits().deliveryTimeoutMs();
            long waitedMs = (ports.clock().nanoTime() - startNs) / 1_000_000;
            boolean isRetriable =
                    isInProgress
                            || (TransactionPorts.isRetriable(why)
                                    && why.reason() != ErrorCode.THROTTLING_QUOTA_EXCEEDED);
            if (isRetriable && waitedMs < timeoutMs) {
                ports.loop().schedule(BACKOFF.delayMs(++attempts), this::send);
            } else {
                result.complete(
                        CallResult.failure(
                                isRetriable && isUndecided
                                        ? IdempotencyErrors.undecided(why)
                                        : why));
            }
        }
    }
}

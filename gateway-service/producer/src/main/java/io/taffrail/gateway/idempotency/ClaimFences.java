package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.PartitionWriter.Produced;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.transaction.RecordPositions;
import io.taffrail.gateway.transaction.TransactionPorts;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the batch of a claim is in its partition, and ensures that a missing one never
 * arrives. Retries until the partition's leader responds. Owned by the loop.
 */
final class ClaimFences {

    private static final Backoff BACKOFF = new Backoff(10, 500);
    private static final int FETCH_BYTES = 1 << 20;

    /**
     * A leader forgets idle producers, by default after a day. The batch of a claim that is older
     * than this is therefore also looked for in the log. This also allows for different clocks.
     */
    private static final long REMEMBERED_MS = 60_000;

    private final TransactionPorts ports;
    private final ClaimPorts cluster;
    private final BooleanSupplier isClosed;

    ClaimFences(TransactionPorts ports, ClaimPorts cluster, BooleanSupplier isClosed) {
        this.ports = ports;
        this.cluster = cluster;
        this.isClosed = isClosed;
    }

    /**
     * @param onResolved receives the position of the batch, if it was written. It is not called if
     *     the keys move to another gateway first
     */
    void resolve(Claim claim, Consumer<Optional<Produced>> onResolved) {
        new Resolution(claim, onResolved).fence();
    }

    private final class Resolution {
        private final Claim claim;
        private final Consumer<Optional<Produced>> onResolved;
        private int failures;

        Resolution(Claim claim, Consumer<Optional<Produced>> onResolved) {
            this.claim = claim;
            this.onResolved = onResolved;
        }

        void fence() {
            ByteBuffer marker =
                    TransactionMarker.FENCE.batch(
                            claim.id().id(),
                            (short) (claim.id().epoch() + 1),
                            ports.clock().nowMs());
            onLoop(
                    cluster.conditionalWriter()
                            .appendIf(
                                    claim.partition(),
                                    marker,
                                    AppendCondition.nothingSince(-1).inTopic(claim.topicId()),
                                    ports.limits().requestTimeoutMs()),
                    response -> response.accept(this::onFenced, _ -> retry(this::fence)));
        }

        private void onFenced(AppendOutcome outcome) {
            switch (outcome) {
                case AppendOutcome.Appended(long offset, long logAppendTimeMs) ->
                        onResolved.accept(Optional.of(new Produced(offset, logAppendTimeMs)));
                case AppendOutcome.Changed(long endOffset) -> {
                    if (mayBeForgotten()) {
                        search(endOffset);
                    } else {
                        onResolved.accept(Optional.empty());
                    }
                }
                case AppendOutcome.ReadAgain() -> retry(this::fence);
            }
        }

        private boolean mayBeForgotten() {
            return Math.abs(ports.clock().nowMs() - claim.timeMs()) > REMEMBERED_MS;
        }

        /** The batch has either its records' times or the leader's. */
        private void search(long endOffset) {
            long ownMs = RecordPositions.read(claim.entries().getFirst().places()).timestampMs(0);
            long sinceMs = Math.max(0, Math.min(ownMs, claim.timeMs() - REMEMBERED_MS));
            onLoop(
                    cluster.reader().offset(claim.partition(), sinceMs),
                    response ->
                            response.accept(
                                    offset -> search(cursorAt(offset), endOffset),
                                    _ -> retry(() -> search(endOffset))));
        }

        private ReadCursor cursorAt(long offset) {
            return new ReadCursor(cluster.reader(), claim.partition(), offset).skippingDeleted();
        }

        private void search(ReadCursor cursor, long endOffset) {
            if (cursor.position() >= endOffset) {
                onResolved.accept(Optional.empty());
                return;
            }
            onLoop(
                    cursor.readStored(FETCH_BYTES, ports.limits().requestTimeoutMs()),
                    read -> {
                        if (!(read instanceof Read.Records records)) {
                            retry(this::fence);
                        } else if (batchIn(records) instanceof Produced batch) {
                            onResolved.accept(Optional.of(batch));
                        } else {
                            search(cursor, endOffset);
                        }
                    });
        }

        private @Nullable Produced batchIn(Read.Records records) {
            ByteBuffer bytes = records.fetched().batches();
            var header = new BatchHeader();
            for (int at = bytes.position();
                    header.wrapIfComplete(bytes, at);
                    at += header.sizeInBytes()) {
                if (header.producerId() == claim.id().id()
                        && header.producerEpoch() == claim.id().epoch()
                        && !header.isControl()) {
                    return new Produced(
                            header.baseOffset(),
                            header.isLogAppendTime() ? header.maxTimestamp() : -1);
                }
            }
            return null;
        }

        private void retry(Runnable step) {
            Runnable later =
                    () -> {
                        if (!isClosed.getAsBoolean()) {
                            ports.loop().schedule(BACKOFF.delayMs(++failures), step);
                        }
                    };
            if (hasTopic()) {
                later.run();
                return;
            }
            // Only current metadata proves that the topic was deleted.
            onLoop(
                    cluster.reader().refreshLeaders(),
                    isCurrent -> {
                        if (isCurrent && !hasTopic()) {
                            onResolved.accept(Optional.empty());
                        } else {
                            later.run();
                        }
                    });
        }

        private boolean hasTopic() {
            return cluster.image().get().topic(claim.topicId()) != null;
        }

        private <T> void onLoop(CompletableFuture<T> response, Consumer<T> handler) {
            response.thenAccept(value -> ports.loop().execute(() -> handler.accept(value)));
        }
    }
}

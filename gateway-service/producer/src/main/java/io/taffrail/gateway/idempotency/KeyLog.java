package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterAdmin.ProducerIdentity;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LogFollower;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Reads the committed entries of one partition of idempotency keys. Owned by the loop. */
final class KeyLog {

    private final PartitionReader reader;
    private final LogFollower uncommitted;
    private final TopicPartition partition;
    private final LogFollower log;
    private boolean isPositioned;

    /** Receives the committed records in their order. */
    interface Listener {
        void onKey(KeyHash key, long offset);

        /**
         * @param claim null at its end
         */
        void onClaim(ProducerIdentity id, @Nullable Claim claim);
    }

    KeyLog(PartitionReader reader, Loop loop, TopicPartition partition) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.log = new LogFollower(this.reader, loop, partition);
        this.uncommitted = new LogFollower(reader.of(Isolation.UNCOMMITTED), loop, partition);
        this.partition = partition;
    }

    /** Finds the high watermark, which may lie beyond an open transaction. */
    void findEnd(LongConsumer onFound) {
        uncommitted.findOffset(PartitionReader.LATEST, onFound);
    }

    /** Every committed entry before this offset is known. */
    long position() {
        return log.position();
    }

    /** Skips the entries before the offset, which the caller already knows. */
    void skipTo(long offset) {
        log.seek(Math.max(offset, log.position()));
    }

    /**
     * Reads from the position to that offset. Waits for open transactions, and retries failures.
     *
     * @param sinceMs older entries need not be read
     */
    void readTo(long end, long sinceMs, Listener to, Runnable onEnd) {
        if (!isPositioned) {
            firstSince(
                    sinceMs,
                    first -> {
                        log.seek(first);
                        isPositioned = true;
                        readTo(end, sinceMs, to, onEnd);
                    });
            return;
        }
        var listener =
                new LogFollower.Listener() {
                    @Override
                    public void onRecord(BatchReader record) {
                        KeyHash key = KeyEntry.key(record.key());
                        if (key != null) {
                            to.onKey(key, record.offset());
                        } else if (Claim.id(record.key()) instanceof ProducerIdentity id) {
                            to.onClaim(id, Claim.read(id, record.value()));
                        }
                    }

                    @Override
                    public void onOutOfRange() {
                        isPositioned = false;
                        readTo(end, sinceMs, to, onEnd);
                    }
                };
        log.readTo(end, listener, onEnd);
    }

    /** The first offset whose entry is not older than that time. */
    void firstSince(long sinceMs, LongConsumer onFound) {
        log.findOffset(sinceMs, onFound);
    }

    /** The committed entry at that offset; empty only when the log no longer has it. */
    CompletableFuture<CallResult<Optional<KeyEntry>>> entry(KeyHash key, long offset) {
        return new ReadCursor(reader, partition, offset)
                .read(PartitionReader.ONE_RECORD, 0)
                .thenApply(read ->
                        switch (read) {
                            case Read.Records records -> find(records, key);
                            case Read.OutOfRange _ -> CallResult.of(Optional.empty());
                            case Read.Failure failure -> CallResult.failure(failure.why());
                            // Its transaction's markers have not been written yet.
                            case Read.CaughtUp _ ->
                                    CallResult.failure(
                                            ErrorCode.OFFSET_NOT_AVAILABLE,
                                            "the entry of this Idempotency-Key is not readable yet: retry");
                        });
    }

    private static CallResult<Optional<KeyEntry>> find(Read.Records records, KeyHash key) {
        List<KeyEntry> found = new ArrayList<>(1);
        try {
            records.forEach(first -> {
                boolean isEntry =
                        first.offset() == records.fromOffset()
                                && key.equals(KeyEntry.key(first.key()));
                KeyEntry entry = isEntry ? KeyEntry.read(key, first.value()) : null;
                if (entry != null) {
                    found.add(entry);
                }
                return false;
            });
        } catch (CorruptBatchException e) {
            return CallResult.failure(Read.corrupt(e));
        }
        return CallResult.of(found.stream().findFirst());
    }

    void close() {
        log.close();
        uncommitted.close();
    }
}

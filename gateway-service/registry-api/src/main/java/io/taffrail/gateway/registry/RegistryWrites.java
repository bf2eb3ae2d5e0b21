package io.taffrail.gateway.registry;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ConditionalWriter;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryEntryCodec;
import io.taffrail.schema.RegistryEntryCodec.Stored;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.RegistryException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Appends the entries of changes. All queued changes are decided in order, and written as one batch
 * on the condition that the log still ends at the image's position. If another gateway wrote first,
 * they are decided again, so the gateways need no leader. Confined to the loop.
 */
final class RegistryWrites {

    private static final String MARK = "taffrail-write";
    private static final int BATCH_BYTES_MAX = 900_000;
    private static final int TIMEOUT_MS = 5_000;
    private static final Backoff BACKOFF = new Backoff(20, 500);

    private final RegistryLogFollower log;
    private final CurrentImage current;
    private final ConditionalWriter writer;
    private final Loop loop;
    private final Clock clock;
    private final Supplier<byte[]> marks;
    private final ArrayDeque<PendingChange<?>> waiting = new ArrayDeque<>();

    private boolean isWriting;

    /** The maximum number of changes in the next batch; 1 after a batch was rejected. */
    private int changesMax = Integer.MAX_VALUE;

    /**
     * A batch in flight.
     *
     * @param at the only offset at which it can be appended
     * @param mark distinguishes it from the batches of other gateways at that offset
     */
    private record Batch(
            long at,
            byte[] mark,
            ByteBuffer bytes,
            List<RegistryEntry> entries,
            List<PendingChange<?>> changes) {}

    /**
     * @param marks supplies a value that is unique to each write
     */
    RegistryWrites(
            RegistryLogFollower log,
            CurrentImage current,
            ConditionalWriter writer,
            Loop loop,
            Clock clock,
            Supplier<byte[]> marks) {
        this.log = log;
        this.current = current;
        this.writer = writer;
        this.loop = loop;
        this.clock = clock;
        this.marks = marks;
    }

    void submit(PendingChange<?> change) {
        waiting.add(change);
        advance();
    }

    /** Starts the next batch, unless one is in flight or there is no log. */
    void advance() {
        if (!isWriting && log.exists() && !waiting.isEmpty()) {
            isWriting = true;
            current.whenCurrent(this::decide);
        }
    }

    /**
     * Completes the changes that write nothing and so need no log: failed lookups and rejections.
     */
    void completeWithoutLog() {
        waiting.removeIf(change -> {
            boolean isComplete = change.decide(RegistryImage.EMPTY, clock.nowMs()).isEmpty();
            if (isComplete) {
                change.complete();
            }
            return isComplete;
        });
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Rejects all queued changes, for example because the topic cannot be created. */
    void rejectAll(RegistryException why) {
        waiting.forEach(change -> change.reject(why));
        waiting.clear();
    }

    private void decide() {
        RegistryImage next = log.image();
        long nowMs = clock.nowMs();
        byte[] mark = marks.get();
        var headers = List.of(new RecordHeader(MARK, mark));
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        List<RegistryEntry> entries = new ArrayList<>();
        List<PendingChange<?>> changes = new ArrayList<>();
        while (!waiting.isEmpty()
                && changes.size() < changesMax
                && batch.sizeInBytes() < BATCH_BYTES_MAX) {
            PendingChange<?> change = waiting.remove();
            if (change.isAbandoned()) {
                continue;
            }
            for (RegistryEntry entry : change.decide(next, nowMs)) {
                Stored stored = RegistryEntryCodec.write(entry);
                batch.append(nowMs, stored.key(), stored.value(), headers);
                next = next.evolve(entry);
                entries.add(entry);
            }
            changes.add(change);
        }
        if (entries.isEmpty()) {
            finish(changes);
            return;
        }
        log.watchForMark(mark);
        send(new Batch(log.position(), mark, batch.build(), entries, changes), 1);
    }

    private void finish(List<PendingChange<?>> changes) {
        changes.forEach(PendingChange::complete);
        next();
    }

    private void next() {
        isWriting = false;
        advance();
    }

    /** A batch with an unknown outcome is sent again and never replaced: it may still arrive. */
    private void send(Batch batch, int attempt) {
        AppendCondition condition = AppendCondition.nothingSince(batch.at);
        writer.appendIf(RegistryTopic.PARTITION, batch.bytes, condition, TIMEOUT_MS)
                .thenAccept(response -> loop.execute(() -> onResponse(batch, attempt, response)));
    }

    private void onResponse(Batch batch, int attempt, CallResult<AppendOutcome> response) {
        switch (response) {
            case CallResult.Success<AppendOutcome>(AppendOutcome.Appended _) -> written(batch);
            case CallResult.Success<AppendOutcome>(AppendOutcome.Changed _) ->
                    onConflict(batch, attempt);
            case CallResult.Success<AppendOutcome>(AppendOutcome.ReadAgain()) -> {
                // The log ends before the position that this gateway has read.
                log.begin();
                decideAgain(batch);
            }
            case CallResult.Failure<AppendOutcome>(Rejection why) ->
                    onRejected(batch, attempt, why);
        }
    }

    private void written(Batch batch) {
        changesMax = Integer.MAX_VALUE;
        if (log.position() == batch.at) {
            log.applyWritten(batch.entries);
        }
        finish(batch.changes);
    }

    /**
     * The log has records at the offset: either an earlier attempt of this batch, or another batch.
     */
    private void onConflict(Batch batch, int attempt) {
        current.whenCurrent(() -> {
            if (log.isMarkFound()) {
                written(batch);
            } else if (log.position() == batch.at) {
                // Those records are not on all replicas yet, and may still be lost.
                sendLater(batch, attempt);
            } else {
                decideAgain(batch);
            }
        });
    }

    private void decideAgain(Batch batch) {
        batch.changes.reversed().forEach(waiting::addFirst);
        next();
    }

    private void onRejected(Batch batch, int attempt, Rejection why) {
        boolean isTooLarge =
                why.reason() == ErrorCode.MESSAGE_TOO_LARGE
                        || why.reason() == ErrorCode.RECORD_LIST_TOO_LARGE;
        // A change that writes nothing, such as registering a known schema, must still succeed.
        boolean isMirrored = why.reason() == ErrorCode.POLICY_VIOLATION;
        if ((isTooLarge || isMirrored) && batch.changes.size() > 1) {
            changesMax = 1;
            decideAgain(batch);
        } else if (isTooLarge) {
            changesMax = Integer.MAX_VALUE;
            reject(batch, RegistryException.tooLarge(why.message()));
        } else if (isMirrored) {
            reject(batch, RegistryException.notPermitted(why.message()));
        } else if (why.reason().isRetriable()) {
            sendLater(batch, attempt);
        } else {
            reject(batch, RegistryException.store(why.message()));
        }
    }

    private void sendLater(Batch batch, int attempt) {
        loop.schedule(BACKOFF.delayMs(attempt), () -> send(batch, attempt + 1));
    }

    private void reject(Batch batch, RegistryException why) {
        batch.changes.forEach(change -> change.reject(why));
        next();
    }
}

package io.taffrail.gateway.registry;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.ConditionalWriter;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Backoff;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.wire.AppendCondition;
import io.taffrail.protocol.wire.AppendOutcome;
import io.taffrail.schema.EntryCodec;
import io.taffrail.schema.EntryCodec.Stored;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import io.taffrail.schema.rules.Refusal;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Appends what changes decide. All that wait are decided in turn, and written as one batch under
 * the condition that the log still ends where the image does. When another gateway was faster, they
 * are decided again. So no leader among gateways is needed. Lives on the loop.
 */
final class RegistryWrites {

    private static final String MARK = "taffrail-write";
    private static final int BATCH_BYTES_MAX = 900_000;
    private static final int TIMEOUT_MS = 5_000;
    private static final Backoff BACKOFF = new Backoff(20, 500);

    private final SchemaLog log;
    private final CurrentImage current;
    private final ConditionalWriter writer;
    private final Loop loop;
    private final Clock clock;
    private final Supplier<byte[]> marks;
    private final ArrayDeque<PendingChange<?>> waiting = new ArrayDeque<>();

    private boolean isAtWork;

    /** How many changes the next batch may have; one after a batch that was too large. */
    private int changesMax = Integer.MAX_VALUE;

    /**
     * A batch on its way.
     *
     * @param at the offset that it gets, or none
     * @param mark tells it from what other gateways write there
     */
    private record Batch(
            long at,
            byte[] mark,
            ByteBuffer bytes,
            List<RegistryEntry> entries,
            List<PendingChange<?>> changes) {}

    /**
     * @param marks gives bytes that no other write has
     */
    RegistryWrites(
            SchemaLog log,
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
        goOn();
    }

    /** Begins with the next batch, unless one is under way or there is no log. */
    void goOn() {
        if (!isAtWork && log.isThere() && !waiting.isEmpty()) {
            isAtWork = true;
            current.whenCurrent(this::decide);
        }
    }

    /** Answers what needs no log, since there is none: look-ups that fail, and refusals. */
    void answerWithoutLog() {
        waiting.removeIf(change -> {
            boolean isAnswered = change.decide(RegistryImage.EMPTY, clock.nowMs()).isEmpty();
            if (isAnswered) {
                change.tell();
            }
            return isAnswered;
        });
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Refuses what waits, for example because the topic cannot be made. */
    void refuseAll(Refusal why) {
        waiting.forEach(change -> change.refuse(why));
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
            if (change.isOver()) {
                continue;
            }
            for (RegistryEntry entry : change.decide(next, nowMs)) {
                Stored stored = EntryCodec.write(entry);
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
        log.seek(mark);
        send(new Batch(log.position(), mark, batch.build(), entries, changes), 1);
    }

    private void finish(List<PendingChange<?>> changes) {
        changes.forEach(PendingChange::tell);
        next();
    }

    private void next() {
        isAtWork = false;
        goOn();
    }

    /** A batch with an unknown outcome is sent again and never replaced: it may still arrive. */
    private void send(Batch batch, int attempt) {
        AppendCondition condition = AppendCondition.nothingSince(batch.at);
        writer.appendIf(RegistryTopic.PARTITION, batch.bytes, condition, TIMEOUT_MS)
                .thenAccept(answer -> loop.execute(() -> hear(batch, attempt, answer)));
    }

    private void hear(Batch batch, int attempt, Answer<AppendOutcome> answer) {
        switch (answer) {
            case Answer.Given<AppendOutcome>(AppendOutcome.Appended _) -> written(batch);
            case Answer.Given<AppendOutcome>(AppendOutcome.Changed _) -> lookAgain(batch, attempt);
            case Answer.Given<AppendOutcome>(AppendOutcome.LookAgain()) -> {
                // The log ends before what this gateway has read.
                log.begin();
                decideAgain(batch);
            }
            case Answer.Refused<AppendOutcome>(Rejected why) -> refused(batch, attempt, why);
        }
    }

    private void written(Batch batch) {
        changesMax = Integer.MAX_VALUE;
        if (log.position() == batch.at) {
            log.take(batch.entries);
        }
        finish(batch.changes);
    }

    /** Something came behind the offset: this batch by an earlier attempt, or another one. */
    private void lookAgain(Batch batch, int attempt) {
        current.whenCurrent(() -> {
            if (log.isMarkFound()) {
                written(batch);
            } else if (log.position() == batch.at) {
                // What is there is not on all replicas yet, and may still be lost.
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

    private void refused(Batch batch, int attempt, Rejected why) {
        boolean isTooLarge =
                why.reason() == Rejection.MESSAGE_TOO_LARGE
                        || why.reason() == Rejection.RECORD_LIST_TOO_LARGE;
        if (isTooLarge && batch.changes.size() > 1) {
            changesMax = 1;
            decideAgain(batch);
        } else if (isTooLarge) {
            changesMax = Integer.MAX_VALUE;
            refuse(batch, Refusal.tooLarge(why.message()));
        } else if (why.reason().isRetriable()) {
            sendLater(batch, attempt);
        } else {
            refuse(batch, Refusal.store(why.message()));
        }
    }

    private void sendLater(Batch batch, int attempt) {
        loop.schedule(BACKOFF.delayMs(attempt), () -> send(batch, attempt + 1));
    }

    private void refuse(Batch batch, Refusal why) {
        batch.changes.forEach(change -> change.refuse(why));
        next();
    }
}

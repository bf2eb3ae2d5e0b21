package io.taffrail.gateway.idempotency;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.PartitionReader.Fetched;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the committed entries of one partition of idempotency keys. Lives on the loop. */
final class KeyLog {

    private static final Logger LOG = LoggerFactory.getLogger(KeyLog.class);
    private static final int FETCH_BYTES = 1 << 20;
    private static final int ENTRY_FETCH_BYTES = 1024;
    private static final int WAIT_MS = 100;

    /**
     * The entry exists, so this is spent only while its leader opens the log or was just elected.
     */
    private static final int ENTRY_WAIT_MS = 2_000;

    private static final long RETRY_MS = 50;
    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long BATCH_BYTES_MAX = 256L << 20;
    private static final long NOWHERE = -1;

    private final PartitionReader reader;
    private final Loop loop;
    private final TopicPartition partition;
    private final BatchReader batches = new BatchReader(RECORD_BYTES_MAX, BATCH_BYTES_MAX);
    private long position = NOWHERE;
    private boolean isOver;

    /** Receives the committed keys in their order. */
    @FunctionalInterface
    interface OnKey {
        void accept(KeyHash key, long offset);
    }

    KeyLog(PartitionReader reader, Loop loop, TopicPartition partition) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.loop = loop;
        this.partition = partition;
    }

    /**
     * Reads from where the last time ended to the present end, and again what cannot be read yet.
     *
     * @param sinceMs older entries need not be read
     */
    void readOn(long sinceMs, OnKey onKey, Runnable onEnd) {
        if (position == NOWHERE) {
            firstSince(
                    sinceMs,
                    first -> {
                        position = first;
                        readOn(sinceMs, onKey, onEnd);
                    });
            return;
        }
        ask(
                () -> reader.offset(partition, PartitionReader.LATEST),
                end -> read(end, sinceMs, onKey, onEnd));
    }

    /** The first offset whose entry is not older than that time. */
    void firstSince(long sinceMs, LongConsumer onFound) {
        ask(() -> reader.offset(partition, sinceMs), onFound::accept);
    }

    private void read(long end, long sinceMs, OnKey onKey, Runnable onEnd) {
        if (position >= end) {
            onEnd.run();
            return;
        }
        long from = position;
        ask(
                () -> reader.fetch(partition, from, FETCH_BYTES, WAIT_MS),
                fetched -> {
                    take(fetched, onKey);
                    read(end, sinceMs, onKey, onEnd);
                },
                why -> {
                    boolean isGone = why.reason() == Rejection.OFFSET_OUT_OF_RANGE;
                    if (isGone) {
                        // The log begins later by now.
                        position = NOWHERE;
                        readOn(sinceMs, onKey, onEnd);
                    }
                    return isGone;
                });
    }

    private void take(Fetched fetched, OnKey onKey) {
        ByteBuffer bytes = fetched.batches();
        if (fetched.isEmptyFrom(position)) {
            position = fetched.endOffset();
        }
        var header = new BatchHeader();
        int at = bytes.position();
        while (bytes.limit() - at >= BatchHeader.SIZE_BYTES) {
            header.wrap(bytes, at);
            if (header.sizeInBytes() > bytes.limit() - at) {
                break;
            }
            try {
                if (!header.isControl()) {
                    takeEntries(bytes, at, onKey);
                }
            } catch (CorruptBatchException e) {
                // The broker checked it when it came, and its keys are lost without it.
                LOG.error("a batch of {} at {} cannot be read", partition, position, e);
            }
            position = header.nextOffset();
            at += header.sizeInBytes();
        }
    }

    private void takeEntries(ByteBuffer bytes, int at, OnKey onKey) throws CorruptBatchException {
        batches.open(bytes, at);
        while (batches.next()) {
            KeyHash key = KeyEntry.key(batches.key());
            if (key != null && batches.offset() >= position) {
                onKey.accept(key, batches.offset());
            }
        }
    }

    /** The committed entry at that offset; none when the log has it no more. */
    CompletableFuture<Answer<Optional<KeyEntry>>> entry(KeyHash key, long offset) {
        return reader.fetch(partition, offset, ENTRY_FETCH_BYTES, ENTRY_WAIT_MS)
                .thenApply(answer ->
                        switch (answer) {
                            // Only an offset before the log's start has expired.
                            case Answer.Given<Fetched>(Fetched fetched)
                                    when !fetched.batches().hasRemaining()
                                            && !fetched.isEmptyFrom(offset) ->
                                    Answer.refused(
                                            Rejection.OFFSET_NOT_AVAILABLE,
                                            "the leader of "
                                                    + partition
                                                    + " does not serve this key yet: retry");
                            case Answer.Given<Fetched>(Fetched fetched) ->
                                    Answer.of(
                                            Optional.ofNullable(
                                                    find(fetched.batches(), key, offset)));
                            case Answer.Refused<Fetched>(Rejected why) ->
                                    why.reason() == Rejection.OFFSET_OUT_OF_RANGE
                                            ? Answer.of(Optional.empty())
                                            : Answer.refused(why);
                        });
    }

    private static @Nullable KeyEntry find(ByteBuffer bytes, KeyHash key, long offset) {
        try (var batch = new BatchReader(RECORD_BYTES_MAX, BATCH_BYTES_MAX)) {
            if (bytes.remaining() < BatchHeader.SIZE_BYTES) {
                return null;
            }
            batch.open(bytes, bytes.position());
            while (batch.next()) {
                if (batch.offset() == offset) {
                    return key.equals(KeyEntry.key(batch.key()))
                            ? KeyEntry.read(key, batch.value())
                            : null;
                }
            }
            return null;
        } catch (CorruptBatchException e) {
            LOG.error("an idempotency key at {} cannot be read", offset, e);
            return null;
        }
    }

    void close() {
        isOver = true;
        batches.close();
    }

    /** What follows a refusal, unless the same is to be asked again. */
    @FunctionalInterface
    private interface OnRefused {
        boolean isHandled(Rejected why);
    }

    private <T> void ask(Supplier<CompletableFuture<Answer<T>>> question, Consumer<T> onGiven) {
        ask(question, onGiven, _ -> false);
    }

    private <T> void ask(
            Supplier<CompletableFuture<Answer<T>>> question,
            Consumer<T> onGiven,
            OnRefused onRefused) {
        question.get()
                .thenAccept(answer ->
                        loop.execute(() -> {
                            if (isOver) {
                                return;
                            }
                            switch (answer) {
                                case Answer.Given<T>(T value) -> onGiven.accept(value);
                                case Answer.Refused<T>(Rejected why) -> {
                                    if (!onRefused.isHandled(why)) {
                                        LOG.debug("{} cannot be read: {}", partition, why);
                                        loop.schedule(
                                                RETRY_MS, () -> ask(question, onGiven, onRefused));
                                    }
                                }
                            }
                        }));
    }
}

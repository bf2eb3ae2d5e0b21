package io.taffrail.gateway.registry;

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
import io.taffrail.schema.EntryCodec;
import io.taffrail.schema.EntryCodec.UnreadableEntry;
import io.taffrail.schema.RegistryEntry;
import io.taffrail.schema.RegistryImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows the committed records of the registry's topic. Lives on the loop. */
final class SchemaLog {

    private static final Logger LOG = LoggerFactory.getLogger(SchemaLog.class);
    private static final int FETCH_BYTES = 4 << 20;
    private static final int WAIT_MS = 5_000;
    private static final long RETRY_MS = 50;
    private static final int RECORD_BYTES_MAX = 64 << 20;
    private static final long BATCH_BYTES_MAX = 256L << 20;

    private final PartitionReader reader;
    private final Loop loop;
    private final TopicPartition partition;
    private final Consumer<RegistryImage> onImage;
    private final BatchReader batches = new BatchReader(RECORD_BYTES_MAX, BATCH_BYTES_MAX);
    private final List<Waiting> waiting = new ArrayList<>();
    private Runnable onBegin = () -> {};

    private RegistryImage image = RegistryImage.EMPTY;
    private long position;

    /** Raised when the log is read anew, so that earlier answers say nothing any more. */
    private int run;

    private byte @Nullable [] soughtMark;
    private boolean isMarkFound;

    private boolean isThere;

    private record Waiting(long offset, Runnable task) {}

    /**
     * @param onImage gets each new image, on the loop
     */
    SchemaLog(
            PartitionReader reader,
            Loop loop,
            TopicPartition partition,
            Consumer<RegistryImage> onImage) {
        this.reader = reader.of(Isolation.COMMITTED);
        this.loop = loop;
        this.partition = partition;
        this.onImage = onImage;
    }

    /** What is to be done whenever the log is read from its start. */
    void onBegin(Runnable task) {
        onBegin = task;
    }

    /** Reads the log from its start, and then what comes. */
    void begin() {
        forget();
        isThere = true;
        ask(
                () -> reader.offset(partition, PartitionReader.EARLIEST),
                first -> {
                    position = first;
                    fetch();
                });
        onBegin.run();
    }

    /** There is no such topic, and so nothing is registered. */
    void stop() {
        forget();
        isThere = false;
        onBegin.run();
    }

    /** Whether there is a log to read. */
    boolean isThere() {
        return isThere;
    }

    private void forget() {
        run++;
        position = 0;
        image = RegistryImage.EMPTY;
        waiting.clear();
        onImage.accept(image);
    }

    RegistryImage image() {
        return image;
    }

    /** The offset behind all that is in the image. */
    long position() {
        return position;
    }

    /** Runs the task once everything before that offset is in the image. */
    void await(long offset, Runnable task) {
        if (position >= offset) {
            task.run();
        } else {
            waiting.add(new Waiting(offset, task));
        }
    }

    /** Asks where the committed records end, until the leader says it. */
    void askEnd(Consumer<Long> onEnd) {
        ask(() -> reader.offset(partition, PartitionReader.LATEST), onEnd);
    }

    /** Looks out for a record with that mark in what is read from now on. */
    void seek(byte[] mark) {
        soughtMark = mark;
        isMarkFound = false;
    }

    boolean isMarkFound() {
        return isMarkFound;
    }

    /** Takes over what this gateway has written at the position, before it is read. */
    void take(List<RegistryEntry> written) {
        written.forEach(entry -> image = image.evolve(entry));
        moveTo(position + written.size());
    }

    private void moveTo(long next) {
        position = next;
        onImage.accept(image);
        List<Waiting> reached = waiting.stream().filter(each -> each.offset <= next).toList();
        waiting.removeAll(reached);
        reached.forEach(each -> each.task.run());
    }

    private void fetch() {
        long from = position;
        ask(
                () -> reader.fetch(partition, from, FETCH_BYTES, WAIT_MS),
                fetched -> {
                    take(fetched);
                    fetch();
                });
    }

    private void take(Fetched fetched) {
        ByteBuffer bytes = fetched.batches();
        long next = fetched.isEmptyFrom(position) ? fetched.endOffset() : position;
        var header = new BatchHeader();
        int at = bytes.position();
        while (bytes.limit() - at >= BatchHeader.SIZE_BYTES) {
            header.wrap(bytes, at);
            if (header.sizeInBytes() > bytes.limit() - at) {
                break;
            }
            if (!header.isControl()) {
                takeEntries(bytes, at);
            }
            next = Math.max(next, header.nextOffset());
            at += header.sizeInBytes();
        }
        if (next > position) {
            moveTo(next);
        }
    }

    private void takeEntries(ByteBuffer bytes, int at) {
        try {
            batches.open(bytes, at);
            while (batches.next()) {
                if (batches.offset() >= position) {
                    takeEntry();
                }
            }
        } catch (CorruptBatchException e) {
            // The broker checked it when it came, and its schemas are lost without it.
            LOG.error("a batch of {} behind {} cannot be read", partition, position, e);
        }
    }

    private void takeEntry() throws CorruptBatchException {
        byte[] mark = soughtMark;
        if (mark != null) {
            batches.forEachHeader((_, value) ->
                    isMarkFound |= value != null && Arrays.equals(mark, bytes(value)));
        }
        ByteBuffer key = batches.key();
        ByteBuffer value = batches.value();
        try {
            image =
                    image.evolve(
                            EntryCodec.read(
                                    key == null ? new byte[0] : bytes(key),
                                    value == null ? null : bytes(value)));
        } catch (UnreadableEntry e) {
            LOG.error("the record of {} at {} is left out", partition, batches.offset(), e);
        }
    }

    private static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }

    /** Asks until there is an answer, as long as the log is not read anew. */
    private <T> void ask(Supplier<CompletableFuture<Answer<T>>> question, Consumer<T> onGiven) {
        int asked = run;
        question.get()
                .thenAccept(answer ->
                        loop.execute(() -> {
                            if (asked == run) {
                                hear(answer, question, onGiven);
                            }
                        }));
    }

    private <T> void hear(
            Answer<T> answer,
            Supplier<CompletableFuture<Answer<T>>> question,
            Consumer<T> onGiven) {
        switch (answer) {
            case Answer.Given<T>(T value) -> onGiven.accept(value);
            case Answer.Refused<T>(Rejected why) -> {
                if (why.reason() == Rejection.OFFSET_OUT_OF_RANGE) {
                    // It begins later, or has lost its end.
                    LOG.warn("{} is read again from its start: {}", partition, why.message());
                    begin();
                    return;
                }
                LOG.debug("{} cannot be read: {}", partition, why);
                int asked = run;
                loop.schedule(
                        RETRY_MS,
                        () -> {
                            if (asked == run) {
                                ask(question, onGiven);
                            }
                        });
            }
        }
    }
}

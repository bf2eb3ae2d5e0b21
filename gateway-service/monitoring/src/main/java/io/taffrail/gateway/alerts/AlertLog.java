package io.taffrail.gateway.alerts;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.CallResult;
import io.taffrail.gateway.clusterclient.ClusterMetadata;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Applies the alerts topic to a publisher's states. It keeps reading after the load, because
 * another gateway publishes while this one is paused or isolated. Used by one thread.
 */
final class AlertLog {
    static final int BYTES_MAX = 1 << 20;

    private final PartitionReader reader;
    private final TopicPartition partition;
    private final AlertStates states;

    private ReadCursor cursor;
    private @Nullable CompletableFuture<Read> pending;

    AlertLog(PartitionReader reader, TopicPartition partition, AlertStates states) {
        this.reader = reader;
        this.partition = partition;
        this.states = states;
        this.cursor = new ReadCursor(reader, partition, 0);
    }

    AlertStates states() {
        return states;
    }

    /** Applies the whole topic, and returns why that failed, or null. Blocks. */
    @Nullable Rejection load() {
        return switch (reader.offset(partition, PartitionReader.EARLIEST).join()) {
            case CallResult.Success<Long>(var start) -> loadFrom(start);
            case CallResult.Failure<Long>(var error) -> error;
        };
    }

    private @Nullable Rejection loadFrom(long start) {
        cursor = new ReadCursor(reader, partition, start).skippingDeleted();
        Read read = cursor.next(BYTES_MAX);
        for (; read instanceof Read.Records records; read = cursor.next(BYTES_MAX)) {
            Rejection error = apply(records);
            if (error != null) {
                return error;
            }
        }
        return read instanceof Read.Failure failure ? failure.why() : null;
    }

    /**
     * Starts the next read. Nothing waits for it, because the leader may be the problem. Without a
     * controller it reads nothing, or a replaced publisher would keep reversing its successor.
     */
    void readAhead(ClusterMetadata metadata) {
        if (pending == null) {
            var nothing = CompletableFuture.<Read>completedFuture(new Read.CaughtUp());
            pending =
                    metadata.refresh()
                            .thenCompose(isFresh -> isFresh ? cursor.read(BYTES_MAX, 0) : nothing);
        }
    }

    /** Applies a finished read, and returns false if the topic must be loaded again. */
    boolean follow() {
        CompletableFuture<Read> read = pending;
        if (read == null || !read.isDone()) {
            return true;
        }
        pending = null;
        Read result = read.join();
        if (result instanceof Read.Records records) {
            // An unreadable batch must not stop a running publisher.
            var _ = apply(records);
        }
        return !(result instanceof Read.OutOfRange);
    }

    private @Nullable Rejection apply(Read.Records records) {
        try {
            records.forEach(record -> {
                ByteBuffer value = record.value();
                AlertEvent event =
                        value == null || value.remaining() > BYTES_MAX
                                ? null
                                : AlertEvent.parse(UTF_8.decode(value).toString());
                if (event != null) {
                    states.replay(event);
                }
                return true;
            });
            return null;
        } catch (CorruptBatchException e) {
            return Read.corrupt(e);
        }
    }
}

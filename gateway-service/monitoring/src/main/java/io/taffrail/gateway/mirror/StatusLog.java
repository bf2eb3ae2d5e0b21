package io.taffrail.gateway.mirror;

import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.mirror.MirrorReport;
import io.taffrail.kernel.mirror.MirrorStatus;
import io.taffrail.kernel.mirror.MirrorStatus.Partition;
import io.taffrail.kernel.mirror.MirrorStatus.Problem;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The last status of each topic, and the last report of each mirror. Used by one thread at a time.
 */
final class StatusLog {

    private static final TopicPartition PARTITION = new TopicPartition(MirrorStatus.TOPIC, 0);
    private static final int FETCH_BYTES = 1 << 20;

    private final PartitionReader reader;
    private final Map<UUID, MirrorStatus> statuses = new HashMap<>();
    private final Map<UUID, MirrorReport> reports = new HashMap<>();
    private long position;

    StatusLog(PartitionReader reader) {
        this.reader = reader;
    }

    @Nullable MirrorStatus of(UUID topicId) {
        return statuses.get(topicId);
    }

    Collection<MirrorReport> reports() {
        return reports.values();
    }

    /** Reads to the end, and returns whether that succeeded. Blocks. */
    boolean catchUp() {
        var cursor = new ReadCursor(reader, PARTITION, position).skippingDeleted();
        Read read = cursor.next(FETCH_BYTES);
        try {
            while (read instanceof Read.Records records) {
                records.forEach(this::apply);
                position = records.nextOffset();
                if (position >= records.fetched().endOffset()) {
                    return true;
                }
                read = cursor.next(FETCH_BYTES);
            }
        } catch (CorruptBatchException e) {
            // The broker repairs the batch, or reports the damage.
            return false;
        }
        if (read instanceof Read.OutOfRange) {
            statuses.clear();
            reports.clear();
            position = 0;
        }
        return read instanceof Read.CaughtUp;
    }

    private boolean apply(BatchReader record) throws CorruptBatchException {
        ByteBuffer key = record.key();
        UUID topicId = key == null ? null : MirrorStatus.topicId(key);
        ByteBuffer value = record.value();
        if (topicId != null && value == null) {
            statuses.remove(topicId);
        } else if (topicId != null && value != null) {
            statuses.put(topicId, decoded(value, record.timestamp()));
        }
        UUID mirrorId = key == null ? null : MirrorReport.mirrorId(key);
        if (mirrorId != null) {
            reports.compute(mirrorId, (_, _) -> value == null ? null : report(value));
        }
        return true;
    }

    /** Null if it is unreadable, which leaves the state of its kinds unknown. */
    private static @Nullable MirrorReport report(ByteBuffer value) {
        try {
            return MirrorReport.decode(value);
        } catch (UnreadableMetadata e) {
            return null;
        }
    }

    /** An unreadable status is shown as a problem, because an older one would look current. */
    private static MirrorStatus decoded(ByteBuffer value, long writtenMs) {
        try {
            return MirrorStatus.decode(value);
        } catch (UnreadableMetadata e) {
            var problem =
                    new Problem(Problem.Kind.OTHER, "the status cannot be read: " + e.getMessage());
            int unknown = MirrorStatus.UNKNOWN;
            return new MirrorStatus(
                    writtenMs,
                    List.of(new Partition(unknown, unknown, unknown, unknown, 0, problem)));
        }
    }
}

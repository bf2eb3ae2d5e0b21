package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Writes, compacts and reads logs whose records are {@code key=value}, or {@code key} for a
 * tombstone.
 */
public final class KeyedLogs {

    public static final CompactionLimits LIMITS = new CompactionLimits(1 << 16, 0.9, 4096);

    /**
     * Every batch gets its own segment, compaction is always due, and tombstones are not retained.
     */
    public static final LogConfig CONFIG =
            LogConfig.DEFAULT.toBuilder()
                    .isCompacted(true)
                    .isDeleted(false)
                    .indexBytes(1)
                    .segmentBytes(1 << 20)
                    .fileDeleteDelayMs(0)
                    .compaction(new CompactionRules(0, 0, Long.MAX_VALUE, 0))
                    .build();

    private KeyedLogs() {}

    /** Appends one batch and syncs it. */
    public static void put(PartitionLog log, String... records) throws IOException {
        var writer = new BatchWriter(Compression.NONE, 1 << 20);
        for (String each : records) {
            String[] parts = each.split("=", 2);
            writer.append(
                    NOW_MS, bytes(parts[0]), parts.length == 1 ? null : bytes(parts[1]), List.of());
        }
        assertThat(log.append(new AppendRequest(writer.build(), AppendOrigin.CLIENT), 0, NOW_MS))
                .isInstanceOf(Appended.class);
        sync(log);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static void sync(PartitionLog log) throws IOException {
        SyncTask task = log.beginSync();
        if (task != null) {
            task.run();
            log.completeSync(task);
        }
    }

    /** Returns null if no compaction is due. */
    public static LogCompaction begin(PartitionLog log, CompactionLimits limits, long nowMs)
            throws IOException {
        DirtyPart dirty = log.compactions().due(log.view().endOffset(), nowMs);
        return dirty == null ? null : log.compactions().begin(dirty, true, limits, nowMs);
    }

    public static void finish(PartitionLog log, LogCompaction compaction) throws IOException {
        try (compaction) {
            for (Next next = compaction.step(); next != Next.END; next = compaction.step()) {
                if (next == Next.REPLACE && !log.compactions().replace(compaction, NOW_MS)) {
                    return;
                }
            }
            log.compactions().end(compaction, NOW_MS);
        }
    }

    public static void compact(PartitionLog log) throws IOException {
        finish(log, begin(log, LIMITS, NOW_MS));
    }

    /** The batches from the offset to the end of its segment. */
    public static ByteBuffer fetch(PartitionLog log, long offset) throws IOException {
        var slice = (LogSlice) log.view().read(offset, 1 << 20, Long.MAX_VALUE, true);
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
        slice.file().read(bytes, slice.position());
        return bytes.flip();
    }

    public static List<String> records(PartitionLog log) throws IOException {
        var records = new ArrayList<String>();
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            for (long next = log.view().logStartOffset();
                    next < log.view().endOffset();
                    next = reader.header().nextOffset()) {
                reader.open(fetch(log, next), 0);
                while (reader.next()) {
                    if (reader.offset() >= next) {
                        records.add(
                                text(reader.key())
                                        + (reader.value() == null
                                                ? ""
                                                : "=" + text(reader.value())));
                    }
                }
            }
        } catch (CorruptBatchException e) {
            throw new AssertionError(e);
        }
        return records;
    }

    private static String text(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes).toString();
    }

    /** The keys that a consumer ends up with. */
    public static Set<String> liveKeys(PartitionLog log) throws IOException {
        var keys = new TreeSet<String>();
        for (String each : records(log)) {
            if (each.contains("=")) {
                keys.add(each.substring(0, each.indexOf('=')));
            } else {
                keys.remove(each);
            }
        }
        return keys;
    }
}

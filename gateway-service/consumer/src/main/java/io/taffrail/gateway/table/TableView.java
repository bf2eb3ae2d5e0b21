package io.taffrail.gateway.table;

import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.keys.Murmur2;
import io.taffrail.gateway.schema.KeyVersions;
import io.taffrail.gateway.stream.TablePart;
import io.taffrail.gateway.table.LatestRecords.Entry;
import io.taffrail.kernel.runtime.Sleeper;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The partitions of a topic that were opened together. A key can be in several of them, for example
 * after partitions were added; timestamps then decide which record counts. Any thread.
 */
final class TableView {
    private final int partitionCount;
    private final KeyVersions keys;
    private final Runnable onUse;
    private final List<Part> parts = new ArrayList<>();

    /**
     * @param partitionCount the topic's partition count
     */
    TableView(int partitionCount, KeyVersions keys, Runnable onUse) {
        this.keys = keys;
        this.partitionCount = partitionCount;
        this.onUse = onUse;
    }

    /** Adds a partition that has been read up to the offset. Only before the view is shared. */
    void add(TopicPartition partition, PartitionTable table, long endOffset) {
        parts.add(new Part(partition, table, endOffset, table::latest));
    }

    Map<TopicPartition, TablePart> parts() {
        Map<TopicPartition, TablePart> all = new HashMap<>();
        parts.forEach(part -> all.put(part.partition, part));
        return all;
    }

    private record Frozen(
            Map<TopicPartition, TablePart> parts,
            Map<TopicPartition, PartitionTable.Snapshot> snapshots)
            implements TablePart.Snapshot {
        @Override
        public boolean isIntact() {
            return snapshots.values().stream().allMatch(PartitionTable.Snapshot::isIntact);
        }

        @Override
        public long @Nullable [] replaced(
                TopicPartition partition, long from, long to, long logEnd, Sleeper sleeper) {
            return Objects.requireNonNull(snapshots.get(partition))
                    .replaced(from, to, logEnd, sleeper);
        }

        @Override
        public void close() {
            snapshots.values().forEach(PartitionTable.Snapshot::close);
        }
    }

    private final class Part implements TablePart {
        private final TopicPartition partition;
        private final PartitionTable table;
        private final long endOffset;
        private final Function<KeyHash, @Nullable Entry> entries;

        Part(
                TopicPartition partition,
                PartitionTable table,
                long endOffset,
                Function<KeyHash, @Nullable Entry> entries) {
            this.partition = partition;
            this.table = table;
            this.endOffset = endOffset;
            this.entries = entries;
        }

        @Override
        public long endOffset() {
            return endOffset;
        }

        @Override
        public long latestOffset(@Nullable ByteBuffer key) {
            onUse.run();
            if (key == null) {
                return NONE;
            }
            KeyHash hash = KeyHash.of(keys.identity(key, null));
            Entry own = entries.apply(hash);
            return own == null || own.isTombstone() || isSuperseded(key, hash, own, false)
                    ? NONE
                    : own.offset();
        }

        @Override
        public boolean isCurrent(BatchReader record) {
            ByteBuffer key = record.key();
            onUse.run();
            if (key == null) {
                return false;
            }
            KeyHash hash = KeyHash.of(keys.identity(key, record));
            Entry own = entries.apply(hash);
            return own != null
                    && !own.isTombstone()
                    && own.offset() == record.offset()
                    && !isSuperseded(key, hash, own, true);
        }

        @Override
        public boolean hasKey(BatchReader record, ByteBuffer key) {
            ByteBuffer stored = record.key();
            return stored != null && keys.identity(stored, record).equals(keys.identity(key, null));
        }

        @Override
        public List<StoredEncoding> encodings(byte[] key) {
            onUse.run();
            KeyHash hash = KeyHash.of(keys.identity(ByteBuffer.wrap(key), null));
            Entry row = table.latest(hash);
            long timestampMs = row == null || row.isTombstone() ? -1 : row.timestampMs();
            return table.encodings(hash).stream()
                    .map(each -> new StoredEncoding(each.offset(), bytes(each, key), timestampMs))
                    .toList();
        }

        /** A correct guess saves a fetch. */
        private byte @Nullable [] bytes(KeyEncodings.Encoding encoding, byte[] key) {
            return keys.guesses(key)
                    .filter(guess -> encoding.isOf(KeyHash.of(ByteBuffer.wrap(guess))))
                    .findFirst()
                    .orElse(null);
        }

        /**
         * Whether another partition has a newer tombstone or, with {@code byRecordsToo}, a newer
         * record.
         */
        private boolean isSuperseded(
                ByteBuffer key, KeyHash hash, Entry own, boolean byRecordsToo) {
            for (Part part : parts) {
                Entry other = part == this ? null : part.entries.apply(hash);
                if (other == null) {
                    continue;
                }
                boolean supersedes =
                        other.isTombstone()
                                ? other.timestampMs() > own.timestampMs()
                                        && !isDefaultPartition(key)
                                : byRecordsToo && isNewer(other, part, own);
                if (supersedes) {
                    return true;
                }
            }
            return false;
        }

        /** In the order of {@link TableRecord#BY_TIME}. */
        private boolean isNewer(Entry other, Part of, Entry own) {
            if (other.timestampMs() != own.timestampMs()) {
                return other.timestampMs() > own.timestampMs();
            }
            return other.offset() != own.offset()
                    ? other.offset() > own.offset()
                    : of.partition.partition() > partition.partition();
        }

        /**
         * A deleted key is recreated in its default partition, and must be visible regardless of
         * its timestamp.
         */
        private boolean isDefaultPartition(ByteBuffer key) {
            // With several schema versions, each of the key's encodings has its own partition.
            if (keys.hasSeveralEncodings()) {
                return false;
            }
            byte[] bytes = new byte[key.remaining()];
            key.get(key.position(), bytes);
            return Murmur2.partition(bytes, partitionCount) == partition.partition();
        }

        @Override
        public Snapshot snapshot() {
            var view = new TableView(partitionCount, keys, onUse);
            Map<TopicPartition, PartitionTable.Snapshot> snapshots = new HashMap<>();
            for (Part part : parts) {
                PartitionTable.Snapshot snapshot = part.table.snapshot();
                snapshots.put(part.partition, snapshot);
                view.parts.add(
                        view
                        .new Part(
                                part.partition,
                                part.table,
                                snapshot.endOffset(),
                                snapshot::latest));
            }
            return new Frozen(view.parts(), snapshots);
        }
    }
}

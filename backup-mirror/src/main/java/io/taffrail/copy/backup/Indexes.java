package io.taffrail.copy.backup;

import io.taffrail.copy.backup.Manifest.Index;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Range;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Reads and writes the objects that list a partition's older ranges. */
final class Indexes {

    private static final String SUFFIX = ".index.json.gz";

    private final Repository repository;

    private record Content(List<Range> ranges) {}

    /** An index is missing or corrupt. */
    static final class Damaged extends Exception {
        private static final long serialVersionUID = 1L;

        Damaged(Index index, String state) {
            super("Object " + index.object() + " is " + state);
        }
    }

    Indexes(Repository repository) {
        this.repository = repository;
    }

    /** The ranges of an index that have records from that offset on. */
    List<Range> read(Index index, long startOffset) throws Damaged {
        byte[] bytes = repository.get(index.object());
        if (bytes == null) {
            throw new Damaged(index, "missing");
        }
        try {
            return GzippedJson.read(bytes, Content.class).ranges.stream()
                    .filter(range -> range.endOffset() > startOffset)
                    .toList();
        } catch (IOException e) {
            throw new Damaged(index, "corrupt");
        }
    }

    /** Visits the ranges in order, with one index in memory at a time. */
    void forEachRange(Partition partition, Consumer<Range> action, Consumer<String> onDamage) {
        for (Index index : partition.indexes()) {
            try {
                read(index, partition.startOffset()).forEach(action);
            } catch (Damaged e) {
                onDamage.accept(String.valueOf(e.getMessage()));
            }
        }
        partition.ranges().forEach(action);
    }

    /**
     * @param prefix that of the partition's objects in the running backup
     */
    Index write(String prefix, List<Range> ranges) {
        byte[] bytes = GzippedJson.write(new Content(ranges));
        String key =
                "%s-%d-%08x%s"
                        .formatted(
                                prefix,
                                ranges.getLast().endOffset(),
                                Repository.checksum(bytes, bytes.length),
                                SUFFIX);
        repository.put(key, bytes, bytes.length);
        return describe(key, ranges);
    }

    static Index describe(String key, List<Range> ranges) {
        String backup = key.substring(0, key.lastIndexOf('/') + 1);
        return new Index(
                key,
                ranges.getLast().endOffset(),
                ranges.size(),
                ranges.stream().mapToLong(Range::bytes).sum(),
                ranges.stream()
                        .filter(range -> range.object().startsWith(backup))
                        .mapToLong(Range::bytes)
                        .sum(),
                ranges.stream().mapToLong(Range::oldestMs).min().orElseThrow());
    }
}

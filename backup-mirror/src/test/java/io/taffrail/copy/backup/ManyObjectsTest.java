package io.taffrail.copy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.copy.backup.Manifest.Index;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.backup.Manifest.Range;
import io.taffrail.copy.backup.Manifest.Topic;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.objectstore.DirectoryStore;
import io.taffrail.objectstore.ObjectStore;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ObjLongConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A target with more objects than a set holds exactly. Its manifests and indexes are files, and the
 * other objects exist only in listings. {@code -Dobjects=5000000} prints the memory for that size.
 */
@Tag("slow")
class ManyObjectsTest {

    private static final int OBJECTS = Integer.getInteger("objects", 120_000);
    private static final int PARTITIONS = OBJECTS / 5_000;
    private static final int EACH = OBJECTS / PARTITIONS;
    private static final int BYTES = 300_000;
    private static final String OLD = "20260101T000000Z-000001";
    private static final String NEW = "20260102T000000Z-000002";

    /** Retention has deleted this many objects of each partition between the two backups. */
    private static final int EXPIRED = 2_500;

    @TempDir Path root;
    private final Run run = Run.inRealTime(Limits.of(4, 0, 0));
    private final AtomicLong deleted = new AtomicLong();
    private long heapBytesMax;

    @Test
    void aDailyBackupFindsTheMissingObjectAndDeletesOnlyTheExpiredOnes() {
        var repository = new Repository(new Bucket(new DirectoryStore(root)), run);
        List<Partition> partitions =
                IntStream.range(0, PARTITIONS).mapToObj(each -> write(repository, each)).toList();
        repository.write(manifest(OLD, 0, partitions), Kind.COMPLETE);
        Manifest next =
                manifest(
                        NEW,
                        86_400_000,
                        partitions.stream().map(ManyObjectsTest::afterRetention).toList());

        List<Partition> inherited =
                Inheritance.find(repository, run, next).topics().getFirst().partitions();
        repository.write(next, Kind.COMPLETE);
        List<String> missing =
                new Inspection(repository, run).missingObjects(next.topics()).lines();
        Deletion.Result result =
                new Deletion(repository, run).expire(next, Keep.newest(1), Set.of(), false);

        assertThat(inherited.getFirst()).isEqualTo(Partition.EMPTY);
        assertThat(inherited.subList(1, PARTITIONS)).isEqualTo(partitions.subList(1, PARTITIONS));
        assertThat(missing).singleElement().asString().contains(key(0, EXPIRED + 1));
        assertThat(result.backups()).containsExactly(OLD);
        // The filter may keep an object for another day.
        assertThat(deleted.get())
                .isBetween((long) PARTITIONS * EXPIRED - 10, (long) PARTITIONS * EXPIRED);
        System.out.printf("%d objects: at most %d MB of live heap%n", OBJECTS, heapBytesMax >> 20);
    }

    private static String key(int partition, long offset) {
        return Repository.prefixOf(OLD)
                + "00000000-0000-0000-0000-000000000001-"
                + partition
                + "-0-"
                + offset;
    }

    private static Partition write(Repository repository, int partition) {
        List<Range> ranges =
                LongStream.rangeClosed(1, EACH)
                        .mapToObj(
                                end -> new Range(key(partition, end), end, 0, end, 0, 0, BYTES, 0))
                        .toList();
        List<Index> indexes =
                ranges.subList(0, EACH - 4).stream()
                        .gather(Gatherers.windowFixed(1_024))
                        .map(window ->
                                new Indexes(repository)
                                        .write(Repository.prefixOf(OLD) + partition, window))
                        .toList();
        return Partition.endingWith(0, 0, indexes, ranges.subList(EACH - 4, EACH));
    }

    private static Partition afterRetention(Partition partition) {
        return Partition.endingWith(
                EXPIRED,
                0,
                partition.indexes().stream().filter(index -> index.endOffset() > EXPIRED).toList(),
                partition.ranges());
    }

    private static Manifest manifest(String id, long startedMs, List<Partition> partitions) {
        return Manifest.incomplete(
                id,
                "cluster",
                "",
                startedMs,
                startedMs,
                List.of(new Topic(new UUID(0, 1), "orders", 1, Map.of(), 0, partitions)));
    }

    private void measure() {
        System.gc();
        heapBytesMax =
                Math.max(
                        heapBytesMax,
                        ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
    }

    private final class Bucket implements ObjectStore {
        private final ObjectStore files;

        Bucket(ObjectStore files) {
            this.files = files;
        }

        @Override
        public void list(String prefix, String after, ObjLongConsumer<String> visitor)
                throws IOException {
            files.list(prefix, after, visitor);
            for (int i = 0; i < OBJECTS && prefix.equals(Repository.DATA); i++) {
                if (i != EXPIRED) {
                    visitor.accept(key(i / EACH, i % EACH + 1), BYTES);
                }
                if ((i + 1) % (OBJECTS / 3) == 0) {
                    measure();
                }
            }
        }

        @Override
        public void delete(String key) throws IOException {
            if (key.endsWith(".gz")) {
                files.delete(key);
                return;
            }
            assertThat(Long.parseLong(key.substring(key.lastIndexOf('-') + 1)))
                    .isLessThanOrEqualTo(EXPIRED);
            deleted.incrementAndGet();
        }

        @Override
        public void put(String key, byte[] bytes, int length) throws IOException {
            files.put(key, bytes, length);
        }

        @Override
        public byte[] get(String key) throws IOException {
            return files.get(key);
        }

        @Override
        public String url() {
            return files.url();
        }
    }
}

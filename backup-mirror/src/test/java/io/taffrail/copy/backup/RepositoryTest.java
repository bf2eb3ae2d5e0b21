package io.taffrail.copy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.copy.backup.Manifest.Range;
import io.taffrail.copy.backup.Repository.Kind;
import io.taffrail.copy.run.Limits;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataEvent.CredentialChanged;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.objectstore.DirectoryStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RepositoryTest {

    private static final String OLD = "20260101T000000Z-000001";
    private static final String NEW = "20260201T000000Z-000002";
    private static final long DAY_MS = 86_400_000;

    @TempDir Path root;

    private final Run run = Run.inRealTime(Limits.of(2, 0, 0));
    private Repository repository;
    private List<Manifest.Index> indexes = List.of();
    private String selection = "";

    @BeforeEach
    void open() {
        repository = new Repository(new DirectoryStore(root), run);
    }

    private Range upload(String id, String name) {
        byte[] bytes = name.getBytes(StandardCharsets.UTF_8);
        repository.put(Repository.prefixOf(id) + name, bytes, bytes.length);
        return new Range(
                Repository.prefixOf(id) + name,
                1,
                0,
                0,
                0,
                0,
                bytes.length,
                Repository.checksum(bytes, bytes.length));
    }

    private Manifest write(String id, String cluster, long startedMs, Kind kind, Range... ranges) {
        var topic =
                new Manifest.Topic(
                        new UUID(0, 1),
                        "orders",
                        1,
                        Map.of(),
                        0,
                        List.of(Manifest.Partition.endingWith(0, 0, indexes, List.of(ranges))));
        var manifest =
                new Manifest(
                        1,
                        id,
                        cluster,
                        startedMs,
                        startedMs,
                        selection,
                        List.of(),
                        Map.of(),
                        List.of(topic),
                        List.of(),
                        List.of(),
                        List.of(),
                        false,
                        ImageCodec.encode(MetadataImage.EMPTY),
                        List.of());
        repository.write(manifest, kind);
        return manifest;
    }

    @Test
    void aBackupDoesNotExpireWhileAnotherClusterRestoresIt() {
        Range needed = upload(OLD, "needed");
        write(OLD, "a", 0, Kind.COMPLETE, needed);
        Manifest newest = write(NEW, "a", DAY_MS, Kind.COMPLETE);
        var deletion = new Deletion(repository, run);
        var claims = new RestoreClaims(repository);
        claims.add(OLD, "abandoned", run.nowMs() - 8 * DAY_MS);
        claims.add(OLD, "b", run.nowMs() - 6 * DAY_MS);
        claims.add(OLD, "c", run.nowMs());

        claims.remove(OLD, "c");
        assertThat(deletion.expire(newest, Keep.newest(1), Set.of(), false).backups()).isEmpty();
        assertThat(repository.sizes(Repository.DATA)).containsKey(needed.object());

        claims.remove(OLD, "b");
        assertThat(deletion.expire(newest, Keep.newest(1), Set.of(), false).backups())
                .containsExactly(OLD);
        assertThat(repository.sizes("restores/")).isEmpty();
    }

    @Test
    void verifyNamesEveryMissingAndCorruptObject() throws IOException {
        Range missing = upload(OLD, "missing");
        Range flipped = upload(OLD, "flipped");
        Manifest backup =
                write(OLD, "a", 0, Kind.COMPLETE, upload(OLD, "intact"), missing, flipped);
        Files.delete(root.resolve(missing.object()));
        Files.writeString(root.resolve(flipped.object()), "flopped");

        assertThat(new Inspection(repository, run).verify(backup, Secrets.WITHOUT_KEY))
                .containsExactly(
                        "Object " + flipped.object() + " is corrupt (topic orders)",
                        "Object " + missing.object() + " is missing (topic orders)");
        assertThatThrownBy(() -> repository.read(flipped)).hasMessageContaining(flipped.object());
    }

    @Test
    void retentionKeepsSharedObjectsOtherClustersAndForeignFiles() throws IOException {
        Range shared = upload(OLD, "shared");
        write(OLD, "a", 0, Kind.COMPLETE, shared, upload(OLD, "expired"));
        write("20260101T000000Z-00000f", "another", 0, Kind.COMPLETE);
        write("20260101T000000Z-0000aa", "a", 0, Kind.STARTED);
        Manifest newest = write(NEW, "a", 30 * DAY_MS, Kind.COMPLETE, shared);
        Files.writeString(root.resolve("data/notes.txt"), "mine");

        Deletion.Result deleted =
                new Deletion(repository, run)
                        .expire(newest, Keep.forMs(7 * DAY_MS), Set.of(), false);

        assertThat(deleted.backups()).containsExactly(OLD, "20260101T000000Z-0000aa");
        assertThat(repository.sizes(Repository.DATA).keySet())
                .containsExactly(shared.object(), "data/notes.txt");
        assertThatThrownBy(() -> repository.findToRestore(null))
                .hasMessageContaining("several clusters");
    }

    @Test
    void aCountKeepsTheNewestBackupsOfTheSameTopics() {
        write(OLD, "a", 0, Kind.COMPLETE);
        write("20260102T000000Z-000001", "a", 1, Kind.COMPLETE);
        selection = "--topic orders";
        write("20251231T000000Z-000001", "a", 0, Kind.COMPLETE);
        write("20260103T000000Z-000001", "a", 2, Kind.COMPLETE);
        selection = "";
        Manifest newest = write(NEW, "a", 3, Kind.COMPLETE);

        assertThat(
                        new Deletion(repository, run)
                                .expire(newest, Keep.newest(2), Set.of(), false)
                                .backups())
                .containsExactly(OLD);
        assertThatThrownBy(() -> repository.findToRestore(null))
                .hasMessageContaining("selections of topics");
    }

    @Test
    void makingRoomKeepsTheNewestCompleteBackupHoweverOld() {
        write(OLD, "a", 0, Kind.COMPLETE);
        write("20260102T000000Z-000001", "a", 1, Kind.COMPLETE);
        Manifest running = write(NEW, "a", 30 * DAY_MS, Kind.STARTED);
        String failed = "20260131T000000Z-000001";
        write(failed, "a", 30 * DAY_MS - 1, Kind.STARTED);
        repository.write(
                Manifest.incomplete(failed, "a", "", 30 * DAY_MS - 1, Manifest.FAILED, List.of()),
                Kind.PROGRESS);
        String concurrent = "20260131T000000Z-000002";
        write(concurrent, "a", 30 * DAY_MS - 1, Kind.STARTED);
        assertThat(
                        new Deletion(repository, run)
                                .expire(running, Keep.newest(2), Set.of(), false)
                                .backups())
                .isEmpty();

        assertThat(
                        new Deletion(repository, run)
                                .expire(running, Keep.forMs(1), Set.of(), true)
                                .backups())
                .containsExactly(OLD, failed);
    }

    @Test
    void aMissingIndexIsReportedAndStopsDeletions() throws IOException {
        Range indexed = upload(OLD, "indexed");
        indexes =
                List.of(
                        new Indexes(repository)
                                .write(Repository.prefixOf(OLD) + "p", List.of(indexed)));
        Manifest backup = write(OLD, "a", 0, Kind.COMPLETE, upload(OLD, "last"));
        assertThat(new Deletion(repository, run).delete(List.of(), false).objects()).isZero();
        Files.delete(root.resolve(indexes.getFirst().object()));

        assertThat(new Inspection(repository, run).verify(backup, Secrets.WITHOUT_KEY))
                .containsExactly(
                        "Object " + indexes.getFirst().object() + " is missing (topic orders)");
        assertThatThrownBy(() -> new Deletion(repository, run).delete(List.of(), false))
                .hasMessageContaining("No objects were deleted");
        assertThat(Inheritance.find(repository, run, backup).topics().getFirst().partitions())
                .containsExactly(Manifest.Partition.EMPTY);
    }

    @Test
    void aCorruptManifestIsListedAndStopsDeletions() throws IOException {
        Range shared = upload(OLD, "shared");
        write(OLD, "a", 0, Kind.COMPLETE, shared);
        write(NEW, "a", 1, Kind.COMPLETE, shared);
        Path file = root.resolve(Repository.keyOf(NEW, Kind.COMPLETE));
        byte[] bytes = Files.readAllBytes(file);
        bytes[bytes.length - 6] ^= 1;
        Files.write(file, bytes);

        assertThat(repository.list().map(Repository.Entry::problem))
                .last()
                .asString()
                .contains(NEW, "cannot be read");
        assertThatThrownBy(() -> new Deletion(repository, run).delete(List.of(OLD), false))
                .hasMessageContaining("No objects were deleted");
        assertThat(root.resolve(shared.object())).exists();
    }

    @Test
    void versionOneIsReadAndLaterVersionsAreRejected() throws IOException {
        String json =
                """
                {"version":1,"id":"i","cluster_id":"c","started_ms":1,"written_ms":2,"topic_defaults":{},
                 "topics":[{"id":"00000000-0000-0000-0000-000000000001","name":"t","replicas":3,"settings":{},"partitions":[{"start_offset":4,"end_offset":9,"last_epoch":2,"last_crc":3,
                   "ranges":[{"object":"o","end_offset":8,"last_epoch":1,"last_crc":4,"oldest_ms":5,"bytes":70,"crc32c":-6}]}]}],
                 "offsets":[{"group":"g","topic_id":"00000000-0000-0000-0000-000000000001","partition":0,"offset":7,"metadata":""}],
                 "queues":[{"group":"q","topic_id":"00000000-0000-0000-0000-000000000001","partition":-1,"state":"AAAAAQ=="}],
                 "encrypted":false,"metadata":"","warnings":[]}\
                """;

        Manifest read = Manifest.of(gzip(json));

        assertThat(read.topics().getFirst().partitions())
                .containsExactly(
                        new Manifest.Partition(
                                4,
                                9,
                                2,
                                0,
                                3,
                                0,
                                List.of(),
                                List.of(new Range("o", 8, 1, 0, 4, 5, 70, -6))));
        assertThat(read.offsets())
                .containsExactly(new Manifest.GroupOffset("g", new UUID(0, 1), 0, 7, ""));
        assertThat(read.queues().getFirst().state()).containsExactly(0, 0, 0, 1);
        assertThat(read.holds()).isEmpty();
        assertThatThrownBy(() -> Manifest.of(gzip("{\"version\":4}")))
                .hasMessageContaining("version 4");
    }

    private static byte[] gzip(String text) throws IOException {
        var bytes = new ByteArrayOutputStream();
        try (var out = new GZIPOutputStream(bytes)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    @Test
    @Tag("slow")
    void credentialsAreStoredOnlyEncrypted() {
        var credential =
                new ScramCredential(
                        "SCRAM-SHA-512", "salt", "the-stored-key", "the-server-key", 4096);
        MetadataImage image =
                MetadataImage.EMPTY.evolve(
                        new CredentialChanged("alice", "SCRAM-SHA-512", credential), 1);

        assertThatThrownBy(() -> Secrets.WITHOUT_KEY.seal(image, OLD, run))
                .hasMessageContaining("--key-file");
        assertThat(
                        new String(
                                Secrets.of("a key of sixteen characters").seal(image, OLD, run),
                                StandardCharsets.ISO_8859_1))
                .doesNotContain("alice", "the-stored-key");
    }

    @Test
    void aMissingMountIsNotCreated() {
        var unmounted = new Repository(new DirectoryStore(root.resolve("mnt/backups")), run);

        assertThatThrownBy(unmounted::checkAccess).hasMessageContaining("Create or mount it");
        assertThat(root).isEmptyDirectory();
    }
}

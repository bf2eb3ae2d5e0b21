package io.taffrail.broker.storage.log;

import static io.taffrail.broker.storage.log.KeyedLogs.LIMITS;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.KeyedLogs.records;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.TopicErasures;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.compact.LogCompaction.Next;
import io.taffrail.broker.storage.compact.RecordErasure.Task;
import io.taffrail.broker.storage.read.ErasurePendingException;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.read.WithholdingLog;
import io.taffrail.broker.storage.validation.AppendResult.Appended;
import io.taffrail.kernel.metadata.ErasedTopic;
import io.taffrail.kernel.metadata.KeyDigests;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.records.ScheduledRecord;
import io.taffrail.protocol.records.TransactionMarker;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class RecordErasureTest {

    private static final long DAY_MS = 24L * 60 * 60 * 1000;
    private static final LogConfig SEGMENT_PER_BATCH =
            LogConfig.DEFAULT.toBuilder().indexBytes(1).build();

    @TempDir Path root;

    private final List<LogFixture> fixtures = new ArrayList<>();
    private final TreeMap<Long, ErasedTopic> erasures = new TreeMap<>();
    private boolean isSchedule;

    private LogFixture open(String name, LogConfig config) throws IOException {
        var fixture = new LogFixture(root.resolve(name).resolve("orders-0"));
        fixture.config = config;
        fixture.open();
        fixtures.add(fixture);
        return fixture;
    }

    @AfterEach
    void close() throws IOException {
        for (LogFixture each : fixtures) {
            each.log.closeFiles();
        }
    }

    private void request(LogFixture fixture, String... keys) {
        request(fixture, new ErasedTopic.End(fixture.log.view().endOffset(), 0), keys);
    }

    private void request(LogFixture fixture, ErasedTopic.End end, String... keys) {
        var digests = KeyDigests.of(Stream.of(keys).map(key -> key.getBytes(UTF_8)).toList());
        erasures.put(
                erasures.size() + 1L,
                new ErasedTopic(new UUID(1, 1), "orders", digests, List.of(end)));
        announce(fixture, 0);
    }

    private void announce(LogFixture fixture, long hiddenSequence) {
        fixture.config =
                fixture.config.toBuilder()
                        .erasures(new TopicErasures(erasures, hiddenSequence, isSchedule))
                        .build();
        fixture.log.configure(fixture.config);
    }

    /** Runs the cleaner until it has nothing to do, and returns the bytes that it has written. */
    private static long clean(LogFixture fixture, long nowMs) throws IOException {
        long written = 0;
        for (int idle = 0; idle < 2; ) {
            fixture.sync();
            if (fixture.log.compactions().dueErasure(nowMs) instanceof Task task) {
                LogCompaction pass = fixture.log.compactions().begin(task, LIMITS);
                try (pass) {
                    for (Next next = pass.step(); next != Next.END; next = pass.step()) {
                        assertThat(
                                        next == Next.STEP
                                                || fixture.log.compactions().replace(pass, nowMs))
                                .isTrue();
                    }
                    fixture.log.compactions().end(pass, nowMs);
                }
                written += pass.bytesWritten();
                idle = 0;
            } else {
                idle++;
            }
        }
        fixture.sync();
        fixture.log.deleteRetiredSoon(nowMs + DAY_MS);
        return written;
    }

    private static String files(LogFixture fixture) throws IOException {
        var all = new StringBuilder();
        try (var files = Files.list(fixture.directory)) {
            for (Path each : files.toList()) {
                all.append(Files.readString(each, ISO_8859_1));
            }
        }
        return all.toString();
    }

    private static ByteBuffer batch(BatchWriter writer, String... records) {
        for (String each : records) {
            String[] parts = each.split("=");
            writer.append(NOW_MS, parts[0].getBytes(UTF_8), parts[1].getBytes(UTF_8), List.of());
        }
        return writer.build();
    }

    private static BatchWriter writer() {
        return new BatchWriter(Compression.NONE, 1 << 20);
    }

    private static BatchWriter transaction(long producerId, int sequence) {
        return writer().producer(producerId, (short) 0, sequence).transactional();
    }

    private static void restart(LogFixture fixture) throws IOException {
        fixture.log.closeFiles();
        fixture.open();
    }

    @ParameterizedTest
    @EnumSource(Compression.class)
    void onlyTheKeysEarlierRecordsGo(Compression codec) throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        fixture.append(batch(new BatchWriter(codec, 1 << 20), "a=1", "gone=secret", "b=1"));
        fixture.append(batch(new BatchWriter(codec, 1 << 20), "gone=secret"));
        put(fixture.log, "gone", "a=2", "a");
        request(fixture, "gone");
        put(fixture.log, "gone=later");

        clean(fixture, NOW_MS);

        assertThat(records(fixture.log)).containsExactly("a=1", "b=1", "a=2", "a", "gone=later");
        assertThat(fixture.readAll()).containsExactly(0L, 3L, 4L, 7L);
        assertThat(files(fixture)).doesNotContain("secret");
        restart(fixture);
        assertThat(fixture.log.view().erased().sequence()).isEqualTo(1);
        assertThat(fixture.log.compactions().dueErasure(NOW_MS)).isNull();
        // Some clients need a marker after an empty batch, which the broker sends only then.
        assertThat(fixture.log.view().compacted().cleanOffset()).isPositive();
    }

    @Test
    void aLogWithoutTheKeyIsNeitherRolledNorRewritten() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        put(fixture.log, "a=1");
        request(fixture, "gone");

        assertThat(clean(fixture, NOW_MS)).isZero();

        assertThat(fixture.log.view().erased().sequence()).isEqualTo(1);
        assertThat(fixture.log.view().segmentCount()).isEqualTo(1);
        assertThat(fixture.log.view().compacted().cleanOffset()).isZero();
    }

    @Test
    void offsetsThatALaterLeaderHasAssignedAgainStay() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        fixture.append(batch(writer(), "gone=secret"), 3);
        fixture.append(batch(writer(), "gone=later"), 4);
        request(fixture, new ErasedTopic.End(10, 3), "gone");

        clean(fixture, NOW_MS);

        assertThat(records(fixture.log)).containsExactly("gone=later");
    }

    @Test
    void transactionsKeepTheirOutcomes() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT.toBuilder().segmentBytes(160).build());
        fixture.appendConfirmed(batch(transaction(1, 0), "a=aborted"));
        fixture.appendConfirmed(batch(transaction(2, 0), "b=committed"));
        // The next segment has the abort marker of the first one's record.
        fixture.appendConfirmed(batch(transaction(1, 1), "gone=secret"));
        fixture.mark(1, 0, new TransactionMarker(false, 0));
        fixture.mark(2, 0, new TransactionMarker(true, 0));
        fixture.appendConfirmed(batch(transaction(3, 0), "gone=secret"));
        fixture.appendConfirmed(batch(transaction(3, 1), "c=open"));
        fixture.log.replicatedUpTo(7);
        request(fixture, "gone");

        clean(fixture, NOW_MS);

        assertThat(files(fixture)).doesNotContain("secret");
        assertThat(CommittedRecords.from(fixture.log.view(), 0, 1)).containsExactly(1L);
        fixture.recoveryPoint = 0;
        restart(fixture);
        fixture.log.replicatedUpTo(7);
        assertThat(fixture.log.view().firstOpenTransactionOffset()).isEqualTo(5);
        fixture.mark(3, 0, new TransactionMarker(false, 0));
        fixture.log.replicatedUpTo(8);
        assertThat(CommittedRecords.from(fixture.log.view(), 0, 1 << 20)).containsExactly(1L);
    }

    @Test
    void aCompactionEndsTheTransactionOfAnEmptiedBatch() throws IOException {
        LogFixture fixture = open("a", KeyedLogs.CONFIG);
        fixture.appendConfirmed(batch(transaction(1, 0), "gone=secret"));
        fixture.mark(1, 0, new TransactionMarker(true, 0));
        request(fixture, "gone");
        clean(fixture, NOW_MS);
        for (int i = 0; i < 3; i++) {
            put(fixture.log, "a=" + i);
            fixture.log.replicatedUpTo(fixture.log.view().endOffset());
            KeyedLogs.compact(fixture.log);
        }

        LogFixture follower = open("b", KeyedLogs.CONFIG);
        copy(fixture, follower);

        follower.log.replicatedUpTo(follower.log.view().endOffset());
        assertThat(follower.log.view().firstOpenTransactionOffset()).isEqualTo(-1);
    }

    private static void copy(LogFixture leader, LogFixture follower) throws IOException {
        while (follower.log.view().endOffset() < leader.log.view().endOffset()) {
            ByteBuffer batches = KeyedLogs.fetch(leader.log, follower.log.view().endOffset());
            assertThat(follower.log.appendAsFollower(batches, NOW_MS)).isInstanceOf(Appended.class);
        }
        follower.sync();
    }

    @Test
    void aFollowerNeverStoresWhatItsLeaderHasYetToErase() throws IOException {
        LogFixture leader = open("a", LogConfig.DEFAULT);
        leader.append(batch(writer().producer(7, (short) 0, 0), "gone=secret"));
        put(leader.log, "a=1", "gone=secret");
        request(leader, "gone");
        LogFixture follower = open("b", leader.config);

        copy(leader, follower);

        assertThat(follower.log.view().erased().sequence()).isEqualTo(1);
        assertThat(files(follower)).doesNotContain("secret");
        clean(leader, NOW_MS);
        assertThat(KeyedLogs.fetch(follower.log, 0)).isEqualTo(KeyedLogs.fetch(leader.log, 0));
        assertThat(follower.append(batch(writer().producer(7, (short) 0, 0), "gone=secret")))
                .isInstanceOfSatisfying(
                        Appended.class, retry -> assertThat(retry.isDuplicate()).isTrue());
        assertThat(follower.append(batch(writer().producer(7, (short) 0, 1), "b=1")))
                .isInstanceOf(Appended.class);
        assertThat(records(follower.log)).containsExactly("a=1", "b=1");
    }

    @Test
    void aRepairBringsNothingBack() throws IOException {
        LogFixture peer = open("a", LogConfig.DEFAULT);
        put(peer.log, "a=1", "gone=secret");
        LogFixture fixture = open("b", LogConfig.DEFAULT);
        copy(peer, fixture);
        Compactions compactions = fixture.log.compactions();
        RewritePlan plan =
                compactions.planRewrite(new Inspection(0, 0, 0, Inspection.Finding.DAMAGE), true);
        assertThat(plan.search(10)).isTrue();
        assertThat(compactions.toRewrite(plan)).isEmpty();
        fixture.sync();
        SegmentRewrite earlier = rewrite(compactions, plan, peer);

        request(fixture, "gone");

        assertThat(compactions.swapIn(plan, List.of(earlier), NOW_MS)).isFalse();
        earlier.drop();
        assertThat(compactions.swapIn(plan, List.of(rewrite(compactions, plan, peer)), NOW_MS))
                .isTrue();
        assertThat(records(fixture.log)).containsExactly("a=1");
    }

    private static SegmentRewrite rewrite(
            Compactions compactions, RewritePlan plan, LogFixture peer) throws IOException {
        SegmentRewrite rewrite = compactions.rewrite(compactions.toRewrite(plan).getFirst());
        assertThat(rewrite.add(KeyedLogs.fetch(peer.log, 0))).isTrue();
        rewrite.finish();
        return rewrite;
    }

    @Test
    void aReplicaThatWasAwayWithholdsOnlyTheOffsetsOfTheErasure() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        put(fixture.log, "gone=secret", "a=1");
        request(fixture, "gone");
        put(fixture.log, "a=2");
        assertThat(fixture.log.view().erased().withheldEndOffset()).isZero();

        announce(fixture, 1);

        var reader =
                new WithholdingLog(
                        fixture.log.view(), fixture.log.view().erased().withheldEndOffset());
        assertThatThrownBy(() -> reader.readRecords(1, 1000, 3, true))
                .isInstanceOf(ErasurePendingException.class);
        assertThat(((LogSlice) reader.readRecords(2, 1000, 3, true)).isEmpty()).isFalse();
        clean(fixture, NOW_MS);
        assertThat(fixture.log.view().erased().withheldEndOffset()).isZero();
    }

    @Test
    void retentionDuringAPassDoesNotRestartIt() throws IOException {
        LogFixture fixture = open("a", SEGMENT_PER_BATCH);
        for (String each : List.of("gone=secret", "gone=secret", "a=1")) {
            put(fixture.log, each);
        }
        request(fixture, "gone");
        LogCompaction pass =
                fixture.log
                        .compactions()
                        .begin(fixture.log.compactions().dueErasure(NOW_MS), LIMITS);
        fixture.log.deleteRecordsBefore(1);
        fixture.sync();
        fixture.log.maintain(3, DAY_MS, NOW_MS);

        KeyedLogs.finish(fixture.log, pass);

        assertThat(fixture.log.view().erased().sequence()).isEqualTo(1);
        fixture.log.deleteRetiredSoon(NOW_MS + DAY_MS);
        assertThat(files(fixture)).doesNotContain("secret");
    }

    @Test
    void aScheduleLosesTheRecordsForTheKeyAndKeepsItsTombstones() throws IOException {
        isSchedule = true;
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        BatchWriter writer = writer();
        byte[] gone = "gone".getBytes(UTF_8);
        writer.append(
                NOW_MS,
                "id".getBytes(UTF_8),
                "secret".getBytes(UTF_8),
                List.of(new RecordHeader(ScheduledRecord.KEY, gone)));
        writer.append(
                NOW_MS,
                gone,
                "other".getBytes(UTF_8),
                List.of(new RecordHeader(ScheduledRecord.KEY, "b".getBytes(UTF_8))));
        writer.append(
                NOW_MS,
                gone,
                "keyless".getBytes(UTF_8),
                List.of(new RecordHeader(ScheduledRecord.KEY, null)));
        fixture.append(writer.build());
        put(fixture.log, "gone=secret", "gone");
        request(fixture, "gone");

        clean(fixture, NOW_MS);

        assertThat(records(fixture.log)).containsExactly("gone=other", "gone=keyless", "gone");
    }

    @Test
    void aDamagedBatchBlocksAnErasureOnlyUntilItIsPurged() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        for (String each : List.of("ann=first", "bob=intact", "ann=second", "bob=last")) {
            put(fixture.log, each);
        }
        fixture.sync();
        Path file = fixture.file("00000000000000000000.log");
        Files.writeString(
                file, Files.readString(file, ISO_8859_1).replace("intact", "broken"), ISO_8859_1);
        request(fixture, "ann");
        assertThatThrownBy(() -> clean(fixture, NOW_MS)).isInstanceOf(DamagedLogException.class);

        fixture.log.deleteRecordsBefore(2);
        clean(fixture, NOW_MS);

        assertThat(files(fixture)).doesNotContain("first", "second", "broken");
        restart(fixture);
        assertThat(records(fixture.log)).containsExactly("bob=last");
    }

    @Test
    void purgedRecordsLeaveTheirSegmentOnceADay() throws IOException {
        LogFixture fixture = open("a", LogConfig.DEFAULT);
        put(fixture.log, "a=first");
        put(fixture.log, "a=second", "a=third", "a=fourth");
        fixture.log.deleteRecordsBefore(2);
        assertThat(clean(fixture, NOW_MS + DAY_MS - 1)).isZero();

        clean(fixture, NOW_MS + DAY_MS);

        assertThat(files(fixture)).doesNotContain("first", "second");
        assertThat(records(fixture.log)).containsExactly("a=third", "a=fourth");
        fixture.log.deleteRecordsBefore(3);
        long writtenMs =
                Files.getLastModifiedTime(fixture.file("00000000000000000000.log")).toMillis();
        assertThat(clean(fixture, writtenMs + DAY_MS - 1)).isZero();
        clean(fixture, writtenMs + DAY_MS);
        assertThat(files(fixture)).doesNotContain("third");
        restart(fixture);
        assertThat(records(fixture.log)).contains("a=fourth");
    }
}

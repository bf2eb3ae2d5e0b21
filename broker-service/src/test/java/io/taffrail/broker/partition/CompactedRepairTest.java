package io.taffrail.broker.partition;

import static io.taffrail.broker.storage.log.KeyedLogs.CONFIG;
import static io.taffrail.broker.storage.log.KeyedLogs.compact;
import static io.taffrail.broker.storage.log.KeyedLogs.fetch;
import static io.taffrail.broker.storage.log.KeyedLogs.liveKeys;
import static io.taffrail.broker.storage.log.KeyedLogs.put;
import static io.taffrail.broker.storage.log.KeyedLogs.records;
import static io.taffrail.broker.storage.log.KeyedLogs.sync;
import static io.taffrail.broker.storage.log.LogFixture.NOW_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.LogFiles;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.kernel.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Broker 1 repairs a compacted log from replicas that have compacted more or less of it. */
class CompactedRepairTest {

    private static final UUID TOPIC_ID = new UUID(0, 1);
    private static final PartitionName NAME = new PartitionName("keys", 0);
    private static final PartitionId ID = new PartitionId("keys", TOPIC_ID, 0);

    /** Compaction merges no segment that has a padded record with another one. */
    private static final LogConfig SMALL = CONFIG.withSegmentBytes(1_000);

    private static final String PAD = "=" + "x".repeat(600);

    @TempDir Path root;

    private final Map<Integer, LogDirectory> directories = new HashMap<>();
    private final Map<Integer, PartitionLog> logs = new HashMap<>();
    private final HandLoop loop = new HandLoop();

    /** Broker 3 responds only from this offset on. */
    private long thirdFromOffset = Long.MAX_VALUE;

    @BeforeEach
    void deleteAKeyOnAllReplicas() throws IOException {
        for (int broker = 1; broker <= 3; broker++) {
            PartitionLog log = open(broker);
            put(log, "gone=1", "p" + PAD);
            put(log, "q" + PAD);
            put(log, "gone", "r" + PAD);
            put(log, "s" + PAD);
        }
    }

    private PartitionLog open(int broker) throws IOException {
        var directory =
                LogDirectory.open(
                        Disk.real(), root.resolve("" + broker), 1, "c", UUID::randomUUID, at -> {});
        directories.put(broker, directory);
        logs.put(broker, directory.openLog(NAME, TOPIC_ID, SMALL, new BatchValidator()));
        return logs.get(broker);
    }

    /** The first compaction removes the value, the second one the tombstone. */
    private void dropTombstoneOn(int... brokers) throws IOException {
        for (int broker : brokers) {
            compact(logs.get(broker));
        }
        for (PartitionLog log : logs.values()) {
            put(log, "t" + PAD);
        }
        for (int broker : brokers) {
            compact(logs.get(broker));
            assertThat(records(logs.get(broker))).noneMatch(each -> each.startsWith("gone"));
        }
    }

    private PartitionLog damageAndRepair(long baseOffset) throws IOException {
        directories.get(1).closeLog(NAME);
        directories.get(1).close(name -> -1);
        Path file = LogFiles.path(root.resolve("1/keys-0"), baseOffset, LogFiles.LOG);
        byte[] bytes = Files.readAllBytes(file);
        bytes[300] ^= 1;
        Files.write(file, bytes);
        PartitionLog log = open(1);
        Partition repair =
                OpenPartitions.of(
                        ID,
                        log,
                        log.view().endOffset(),
                        this::respond,
                        loop,
                        root.resolve("unused"));
        for (int attempt = 0; ; attempt++) {
            try {
                records(log);
                return log;
            } catch (DamagedLogException e) {
                assertThat(attempt).as("attempts").isLessThan(2);
                repair.onUnreadable(e);
                sync(log);
                loop.fireTimers();
            }
        }
    }

    private CompletableFuture<ByteBuffer> respond(
            int broker, PartitionId id, int leaderEpoch, long offset) {
        try {
            return broker == 3 && offset < thirdFromOffset
                    ? CompletableFuture.failedFuture(new IOException("no response"))
                    : CompletableFuture.completedFuture(fetch(logs.get(broker), offset));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @AfterEach
    void close() throws IOException {
        for (LogDirectory each : directories.values()) {
            each.close(name -> -1);
        }
    }

    @Test
    void aValueReturnsOnlyWithItsTombstoneAndBothAreCompactedAgain() throws IOException {
        dropTombstoneOn(1);

        assertThat(liveKeys(damageAndRepair(0))).containsExactly("p", "q", "r", "s", "t");

        directories.get(1).close(name -> -1);
        PartitionLog log = open(1);
        for (int i = 0; i < 2; i++) {
            put(log, "t" + PAD);
            compact(log);
        }
        assertThat(records(log)).noneMatch(each -> each.startsWith("gone"));
    }

    @Test
    void aTombstoneIsRemovedOnlyWithItsValue() throws IOException {
        dropTombstoneOn(2);

        assertThat(liveKeys(damageAndRepair(3))).containsExactly("p", "q", "r", "s", "t");
    }

    @Test
    void segmentsOfTwoReplicasAreNotMixed() throws IOException {
        dropTombstoneOn(1, 3);
        thirdFromOffset = 2;

        assertThat(liveKeys(damageAndRepair(0))).containsExactly("p", "q", "r", "s", "t");
    }

    @Test
    void aCopyOfACompactedLogIsRepairedUpToItsActiveSegment() throws IOException {
        dropTombstoneOn(3);
        PartitionLog copy = logs.get(1);
        copy.truncateFullyAndStartAt(0, NOW_MS);
        while (copy.view().endOffset() < 5) {
            copy.appendAsFollower(fetch(logs.get(3), copy.view().endOffset()), NOW_MS);
        }

        assertThat(liveKeys(damageAndRepair(0))).containsExactly("p", "q", "r");
    }
}

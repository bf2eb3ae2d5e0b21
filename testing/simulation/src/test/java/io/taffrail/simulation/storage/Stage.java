package io.taffrail.simulation.storage;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.fault.ErrorCode;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.function.Function;

/**
 * The state shared by all parts of a run: the log, its disk, the clock, the random generator, the
 * model and the coverage marks. The order of draws from {@link #random} is part of what a seed
 * means.
 */
final class Stage {

    static final PartitionName PARTITION = new PartitionName("orders", 0);

    /** Small, so that the journal wraps around within a run. */
    private static final Journal.Size JOURNAL = new Journal.Size(3, 8 << 10, 8 << 10, 400);

    private static final Path ROOT = Path.of("/data");
    private static final UUID TOPIC_ID = new UUID(1, 2);

    final Random random;
    final SimDisk disk;
    final LogModel model = new LogModel();
    final Producers producers;
    final boolean hasFullDisks;
    final boolean hasFailingSyncs;
    final boolean hasTruncation;
    final boolean hasRetention;
    final boolean hasTransactions;

    /** Syncs are frequent and segments are long, so that the journal fills up. */
    final boolean isSteady;

    /** The memory for the tail of the log, which can then be written behind; often none. */
    final int poolBytes;

    private final LogConfig config;
    private final long reserveBytes;
    private final int openFilesMax;
    private final BatchValidator validator = new BatchValidator();
    private final Map<Mark, Integer> marks = new EnumMap<>(Mark.class);

    private LogDirectory directory;
    private PartitionLog log;
    private boolean isDiskFull;
    private int leaderEpoch;
    private long nowMs = 1_000_000;

    Stage(long seed, Function<Random, SimDisk> disks) throws IOException {
        random = new Random(seed);
        disk = disks.apply(new Random(seed ^ 0x5DEECE66DL));
        // Derived without a random draw, so that existing seeds keep their meaning.
        hasTransactions = seed % 3 == 0;
        reserveBytes = seed % 5 == 0 ? 4096 : 0;
        openFilesMax = seed % 2 == 0 ? 2 : 100;
        poolBytes = seed % 7 < 3 ? 0 : (int) (seed % 7) * 512;
        producers = new Producers(random, hasTransactions);
        hasFullDisks = random.nextBoolean();
        hasFailingSyncs = random.nextInt(4) == 0;
        hasTruncation = random.nextInt(3) == 0;
        hasRetention = random.nextBoolean();
        isSteady = random.nextBoolean();
        config =
                LogConfig.DEFAULT
                        .withSegmentBytes((isSteady ? 15_000 : 1500) + random.nextInt(6000))
                        .withIndexIntervalBytes(64 + random.nextInt(600))
                        .withRetention(hasRetention ? 400_000 : -1, hasRetention ? 12_000 : -1);
        open();
    }

    /** Opens the log as a starting process does. */
    void open() throws IOException {
        directory =
                LogDirectory.open(
                        disk,
                        ROOT,
                        1,
                        "sim",
                        this::newId,
                        failed -> {},
                        JOURNAL,
                        new VolumeLimits(
                                0,
                                reserveBytes,
                                new OpenFiles(openFilesMax),
                                Runnable::run,
                                new TailPool(64, new SharedPool(poolBytes), ByteBuffer::allocate)
                                        .withSmall(
                                                new TailPool(
                                                        128,
                                                        new SharedPool(poolBytes),
                                                        ByteBuffer::allocate))));
        if (directory.replayed().bytes() > 0) {
            mark(Mark.PUT_BACK);
        }
        directory.volume().refreshSpace();
        log = directory.openLog(PARTITION, TOPIC_ID, config, validator);
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    LogDirectory directory() {
        return directory;
    }

    PartitionLog log() {
        return log;
    }

    LogView view() {
        return log.view();
    }

    boolean hasFailed() {
        return log.failure() != null;
    }

    long nowMs() {
        return nowMs;
    }

    void passTime() {
        nowMs += random.nextInt(5000);
        disk.nowMs(nowMs);
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    void electLeader() {
        leaderEpoch++;
    }

    boolean isDiskFull() {
        return isDiskFull;
    }

    void fillDisk() {
        isDiskFull = true;
        if (random.nextBoolean()) {
            disk.capacityBytes(disk.usedBytes() + random.nextInt(2000));
        } else {
            disk.shortagePercent(5 + random.nextInt(60));
        }
    }

    void freeDisk() throws IOException {
        isDiskFull = false;
        disk.capacityBytes(Long.MAX_VALUE);
        disk.shortagePercent(0);
        directory.volume().refreshSpace();
    }

    void mark(Mark mark) {
        marks.merge(mark, 1, Integer::sum);
    }

    boolean has(Mark mark) {
        return marks.containsKey(mark);
    }

    Map<Mark, Integer> marks() {
        return marks;
    }

    /** Until a log has the space to finish a truncation, it examines no batch. */
    boolean awaitsTruncation(AppendResult result) {
        return isDiskFull
                && has(Mark.TRUNCATION_WAITED)
                && result instanceof AppendResult.Rejected rejected
                && rejected.rejected().reason() == ErrorCode.KAFKA_STORAGE_ERROR;
    }
}

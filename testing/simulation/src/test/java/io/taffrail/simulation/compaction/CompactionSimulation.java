package io.taffrail.simulation.compaction;

import static io.taffrail.simulation.compaction.Rows.require;

import io.taffrail.broker.storage.CompactionRules;
import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.compact.CompactionLimits;
import io.taffrail.broker.storage.compact.DirtyPart;
import io.taffrail.broker.storage.compact.LogCompaction;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.SyncTask;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.DiskFullException;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.compaction.TransactionModel.Standing;
import io.taffrail.simulation.disk.MortalDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs one compacted log on a simulated disk and compares it with a model of the appended records.
 * A seed drives appends, stepwise compactions, truncations, retention, restarts, and power losses
 * between any two disk operations.
 */
public final class CompactionSimulation {

    private static final PartitionName PARTITION = new PartitionName("accounts", 0);
    private static final UUID TOPIC_ID = new UUID(1, 2);
    private static final Path ROOT = Path.of("/data");
    private static final Journal.Size JOURNAL = new Journal.Size(3, 16 << 10, 8 << 10);
    private static final int STEPS = 160;

    /** Small, so that a compaction takes many steps and sometimes several passes. */
    private static final int IO_BYTES = 4096;

    private final Random random;
    private final MortalDisk disk;
    private final CompactionRules rules;
    private final LogConfig config;
    private final TableModel model;
    private final KeyedProducers producers;
    private final BatchValidator validator = new BatchValidator();
    private final Map<Event, Integer> events = new EnumMap<>(Event.class);
    private final boolean hasCuts;
    private final boolean hasTransactions;

    private LogDirectory directory;
    private PartitionLog log;
    private @Nullable LogCompaction running;
    private int leaderEpoch;
    private boolean isBeingCut;

    /** The offset up to which compactions considered the log replicated. */
    private long replicated;

    private long replicatedMax;

    private long nowMs = 1_000_000;

    /** The events that a run can cover. */
    public enum Event {
        COMPACTED,
        REPLACED,
        OUTDATED,
        POWER_LOST_AT_WORK,
        RESTARTED,
        CUT,
        TRANSACTION_ENDED,
        FEW_KEYS_AT_ONCE
    }

    public CompactionSimulation(long seed) throws IOException {
        random = new Random(seed);
        disk = new MortalDisk(new Random(seed ^ 0x5DEECE66DL));
        rules =
                new CompactionRules(
                        random.nextInt(3) * 0.25,
                        random.nextBoolean() ? 0 : 20_000,
                        random.nextBoolean() ? Long.MAX_VALUE : 60_000,
                        random.nextBoolean() ? 0 : 50_000);
        hasCuts = random.nextInt(3) == 0;
        // After an unclean election, a log may have lost the end of its compacted part.
        hasTransactions = !hasCuts && random.nextBoolean();
        boolean hasRetention = random.nextInt(4) == 0;
        config =
                LogConfig.DEFAULT.toBuilder()
                        .segmentBytes(800 + random.nextInt(4000))
                        .indexIntervalBytes(100 + random.nextInt(500))
                        .fileDeleteDelayMs(random.nextInt(3) * 10_000L)
                        .isCompacted(true)
                        .isDeleted(hasRetention)
                        .retentionMs(hasRetention ? 500_000 : -1)
                        .compaction(rules)
                        .build();
        model = new TableModel(rules);
        producers = new KeyedProducers(random, hasTransactions);
        disk.nowMs(nowMs);
        open();
    }

    private void open() throws IOException {
        directory =
                LogDirectory.open(
                        disk,
                        ROOT,
                        1,
                        "sim",
                        this::newId,
                        failed -> {},
                        JOURNAL,
                        new VolumeLimits(0, 0, new OpenFiles(4), Runnable::run));
        log = directory.openLog(PARTITION, TOPIC_ID, config, validator);
        running = null;
    }

    private UUID newId() {
        return new UUID(random.nextLong(), random.nextLong());
    }

    private void mark(Event event) {
        events.merge(event, 1, Integer::sum);
    }

    /**
     * @return the count of each event
     */
    public Map<Event, Integer> run() throws IOException {
        try {
            return runSteps();
        } catch (DamagedLogException e) {
            throw new Violation("no synced byte was changed, but %s", e.getMessage());
        }
    }

    private Map<Event, Integer> runSteps() throws IOException {
        for (int step = 0; step < STEPS; step++) {
            nowMs += random.nextInt(3000);
            disk.nowMs(nowMs);
            try {
                step();
            } catch (IOException e) {
                if (!disk.isDead()) {
                    throw e;
                }
            }
            if (disk.isDead()) {
                mark(Event.POWER_LOST_AT_WORK);
                crash();
            }
        }
        disk.losePowerAfter(-1);
        finish();
        return events;
    }

    private void step() throws IOException {
        switch (random.nextInt(20)) {
            case 0, 1, 2, 3, 4 -> append();
            case 5 -> appendOrEnd();
            case 6, 7 -> sync();
            case 8, 9, 10, 11, 12, 13 -> compact();
            case 14 -> check();
            case 15 -> disk.losePowerAfter(random.nextInt(25));
            case 16 -> restart();
            case 17 -> cut();
            case 18 -> nowMs += random.nextInt(60_000);
            default -> maintain();
        }
    }

    private void append() {
        leaderEpoch += random.nextInt(30) == 0 ? 1 : 0;
        for (Row row : producers.append(log, leaderEpoch, nowMs)) {
            model.add(row);
        }
    }

    private void appendOrEnd() {
        if (hasTransactions) {
            producers.endOne(log, leaderEpoch, nowMs);
            mark(Event.TRANSACTION_ENDED);
        } else {
            append();
        }
    }

    private void sync() throws IOException {
        SyncTask task = log.beginSync();
        if (task != null) {
            if (random.nextInt(3) == 0 || directory.journal().commit(List.of(task)) == 0) {
                task.run();
            }
            log.completeSync(task);
        }
        if (random.nextInt(4) == 0) {
            directory.checkpoint(name -> -1);
        }
    }

    private void compact() throws IOException {
        LogCompaction now = running;
        if (now == null) {
            now = begin(random.nextInt(5) > 0);
            running = now;
        }
        for (int i = random.nextInt(6); now != null && i >= 0; i--) {
            now = go(now) ? now : null;
            running = now;
        }
    }

    private @Nullable LogCompaction begin(boolean mayDropTombstones) throws IOException {
        replicated = log.view().syncedOffset();
        DirtyPart dirty = log.compactions().due(stableOffset(), nowMs);
        int keys = random.nextInt(4) == 0 ? 8 : 1000;
        var limits = new CompactionLimits(keys * 24L, 0.8, IO_BYTES);
        if (dirty != null && keys == 8) {
            mark(Event.FEW_KEYS_AT_ONCE);
        }
        return dirty == null
                ? null
                : log.compactions().begin(dirty, mayDropTombstones, limits, nowMs);
    }

    /**
     * Records from this offset on must be kept: they are unreplicated or in an open transaction.
     */
    private long stableOffset() {
        long synced = log.view().syncedOffset();
        log.replicatedUpTo(synced);
        return Math.min(synced, Rows.stableOffset(log.view()));
    }

    /** Returns false when the compaction has ended. */
    private boolean go(LogCompaction compaction) throws IOException {
        switch (compaction.step()) {
            case STEP -> {
                return true;
            }
            case REPLACE -> {
                if (replace(compaction)) {
                    mark(Event.REPLACED);
                    return true;
                }
                mark(Event.OUTDATED);
            }
            case END -> {
                log.compactions().end(compaction, nowMs);
                mark(compaction.isCancelled() ? Event.OUTDATED : Event.COMPACTED);
            }
        }
        compaction.close();
        return false;
    }

    /** The disk may run out of space at any of the renames. */
    private boolean replace(LogCompaction compaction) throws IOException {
        disk.shortagePercent(nowMs % 3 == 0 ? 30 : 0);
        try {
            return log.compactions().replace(compaction, nowMs);
        } catch (DiskFullException e) {
            return false;
        } finally {
            disk.shortagePercent(0);
        }
    }

    private void check() throws IOException {
        log.replicatedUpTo(log.view().syncedOffset());
        LogView view = log.view();
        check(view, Rows.consumed(view, 1 + random.nextInt(3000)));
        var unused = Rows.replicated(view, 1 + random.nextInt(3000));
    }

    private void check(LogView view, List<Row> read) {
        long startOffset = view.logStartOffset();
        Standing shown =
                producers
                        .transactions()
                        .standing(startOffset, view.endOffset(), view.syncedOffset());
        model.check(read, shown, startOffset, Rows.stableOffset(view), activeFrom(view), nowMs);
    }

    /**
     * The active segment loses no records, but a truncation can make a compacted segment active.
     */
    private long activeFrom(LogView view) {
        return hasCuts
                ? Math.max(replicatedMax, replicated)
                : Math.max(view.endOffset() - 1, lastSegmentOffset());
    }

    /** A crash can leave the last segment empty, so that the last record is in a closed one. */
    private long lastSegmentOffset() {
        return disk.allFiles().stream()
                .map(path -> path.getFileName().toString())
                .filter(name -> name.matches("\\d+\\.log"))
                .mapToLong(name -> Long.parseLong(name.replace(".log", "")))
                .max()
                .orElse(0);
    }

    private void crash() throws IOException {
        long synced = isBeingCut ? 0 : log.view().syncedOffset();
        isBeingCut = false;
        disk.crash();
        open();
        long end = log.view().endOffset();
        require(end >= synced, "recovered to " + end + ", and " + synced + " was synced");
        endsAt(end);
        check();
        producers.checkRetries(log, leaderEpoch, nowMs);
    }

    private void restart() throws IOException {
        if (random.nextBoolean()) {
            crash();
            return;
        }
        LogCompaction unfinished = running;
        if (unfinished != null && random.nextBoolean()) {
            unfinished.close();
        }
        directory.closeLog(PARTITION);
        directory.close(name -> -1);
        open();
        require(log.recoveryReport().wasClean(), "a clean close was not seen as one");
        mark(Event.RESTARTED);
        check();
        producers.checkRetries(log, leaderEpoch, nowMs);
    }

    private void cut() throws IOException {
        LogView view = log.view();
        long span = view.endOffset() - view.logStartOffset();
        if (hasCuts && span > 0) {
            long offset = view.endOffset() - random.nextLong(Math.min(span, 40));
            isBeingCut = true;
            log.truncateTo(offset, nowMs);
            isBeingCut = false;
            leaderEpoch++;
            long end = log.view().endOffset();
            endsAt(end);
            mark(Event.CUT);
        }
    }

    private void endsAt(long end) {
        model.cutTo(end);
        if (end < replicated) {
            // After an unclean election, the producer state that compaction relied on may be
            // truncated too.
            producers.startAnew();
            replicatedMax = Math.max(replicatedMax, replicated);
            replicated = end;
        }
        producers.recall(end);
    }

    private void maintain() throws IOException {
        log.maintain(log.view().syncedOffset(), Long.MAX_VALUE, nowMs);
    }

    /** Finally, compacts the log as far as possible and copies it to a follower. */
    private void finish() throws IOException {
        crash();
        producers.endAll(log, leaderEpoch, nowMs);
        var atOnce = new CompactionRules(0, 0, 1, rules.tombstoneMs());
        log.configure(config.toBuilder().isDeleted(false).compaction(atOnce).build());
        model.goBy(atOnce);
        compactWhole();
        long dated = compactWhole();
        nowMs += rules.tombstoneMs() + 1;
        long clean = compactWhole();
        List<Row> read = Rows.consumed(log.view(), 2000);
        check(log.view(), read);
        TableModel.checkIsCompact(read, clean, dated);
        Rows.checkMarkers(log.view(), dated);
        new FollowerCopy(validator, newId()).check(log, read, producers, leaderEpoch, nowMs);
    }

    /**
     * Appends until a segment rolls, compacts all closed segments, and returns the offset reached.
     */
    private long compactWhole() throws IOException {
        long from = log.view().endOffset();
        int segments = log.view().segmentCount();
        while (log.view().segmentCount() == segments || log.view().endOffset() < from + 3) {
            append();
            producers.endAll(log, leaderEpoch, nowMs);
            sync();
        }
        append();
        producers.endAll(log, leaderEpoch, nowMs);
        sync();
        nowMs += 10;
        replicated = log.view().syncedOffset();
        DirtyPart dirty = log.compactions().due(stableOffset(), nowMs);
        while (dirty != null) {
            var limits = new CompactionLimits(1 << 16, 0.9, IO_BYTES);
            LogCompaction compaction = log.compactions().begin(dirty, true, limits, nowMs);
            while (go(compaction)) {
                // Each step processes another part of the log.
            }
            dirty = log.compactions().due(stableOffset(), nowMs);
        }
        return from;
    }
}

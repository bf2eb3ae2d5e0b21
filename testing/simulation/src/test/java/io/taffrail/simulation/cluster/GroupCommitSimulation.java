package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.DamagedLogException;
import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.journal.JournalReplay;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.OpenFiles;
import io.taffrail.broker.storage.volume.TailPool;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.disk.AppendFile;
import io.taffrail.kernel.memory.SharedPool;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;

/**
 * Large and small writers on several loops share one group commit and a tiny pool, so that each log
 * alternates between the journal and syncs in place, and between memory and its file. Logs roll and
 * are truncated, readers are slow, another program fills the disk, a sync fails, the process is
 * killed, a frame is damaged, and the power is lost.
 */
final class GroupCommitSimulation {

    private static final Path ROOT = Path.of("/data");
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long SYNC_NS_MAX = 1_000_000;

    /** The running sync and its own, each after a commit that finds no room in the journal. */
    private static final long WAIT_NS_MAX = 5 * SYNC_NS_MAX;

    private static final int FRAME_MAGIC = 0x54464A31;
    private static final int TICKS_UNTIL_IDLE = 11;

    private static final int STARTS = 4;

    private final Random random;
    private final SimScheduler scheduler;
    private final SimDisk disk;
    private final List<Writer> writers = new ArrayList<>();

    private final Clock clock;
    private final Journal.Size journal;
    private final int chunkBytes;
    private final int poolBytes;
    private final LogConfig config;

    private SharedPool poolMemory;
    private LogDirectory directory;
    private boolean wasFull;
    private boolean wasKilled;
    private boolean isJournalDamaged;
    private SimProcess process;
    private SimSyncs syncs;
    private boolean isWriting;

    GroupCommitSimulation(long seed) {
        random = new Random(seed);
        scheduler = new SimScheduler(random);
        disk = new SimDisk(random);
        disk.enableChannels();
        clock = new SimClock(scheduler);
        journal =
                new Journal.Size(
                        3 + random.nextInt(2), 128 << 10, 64 << 10, 1000 << random.nextInt(5));
        chunkBytes = 16 << random.nextInt(9);
        poolBytes = chunkBytes * 8 * random.nextInt(12);
        config = LogConfig.DEFAULT.withSegmentBytes(30_000 << random.nextInt(5));
        for (int left = 3 + random.nextInt(8); left > 0; left--) {
            int bytesMax = List.of(100, 4_000, 4_000, 12_000).get(random.nextInt(4));
            writers.add(new Writer(left, bytesMax));
        }
    }

    void run() throws IOException {
        try {
            for (int i = 0; i < STARTS; i++) {
                start();
                write();
                if (random.nextInt(3) == 0) {
                    finish();
                }
                crash();
            }
            start();
        } catch (DamagedLogException e) {
            throw new Violation("no synced byte was changed, but %s", e.getMessage());
        }
    }

    private void write() throws IOException {
        if (random.nextInt(4) == 0) {
            disk.failSyncAfter(random.nextInt(200));
        }
        int fullAt = random.nextInt(3) == 0 ? random.nextInt(500) : -1;
        for (int left = random.nextInt(1_500); left > 0 && scheduler.step(); left--) {
            if (left == fullAt) {
                wasFull = true;
                disk.capacityBytes(disk.usedBytes());
            }
            if (random.nextInt(10) == 0) {
                writers.get(random.nextInt(writers.size())).readSlowly();
            }
            if (random.nextInt(100) == 0) {
                tick();
            }
            writers.forEach(Writer::checkWait);
        }
        isWriting = false;
        Violation.require(
                disk.hasFailed() || !directory.isOffline(),
                "the disk works, but its directory is offline");
    }

    private void tick() throws IOException {
        directory.volume().busyFiles().tick();
    }

    private void finish() throws IOException {
        disk.capacityBytes(Long.MAX_VALUE);
        while (scheduler.step()) {
            writers.forEach(Writer::checkWait);
        }
        if (!disk.hasFailed()) {
            Violation.require(
                    writers.stream().allMatch(each -> each.sent.isEmpty()),
                    "a write is never acknowledged");
            for (int i = 0; i < TICKS_UNTIL_IDLE; i++) {
                tick();
            }
            Violation.require(poolMemory.takenBytes() == 0, "idle logs hold memory of the pool");
        }
    }

    private void crash() throws IOException {
        boolean isKill = !disk.hasFailed() && random.nextBoolean();
        if (isKill && random.nextInt(3) == 0) {
            writers.forEach(Writer::deferSyncs);
        }
        process.kill();
        wasKilled = isKill;
        if (!isKill) {
            disk.crash();
            disk.capacityBytes(Long.MAX_VALUE);
        }
        disk.failSyncAfter(-1);
        if (random.nextInt(4) == 0) {
            damageJournal();
        }
    }

    /** Flips a bit after the header of a frame, which is often the last one. */
    private void damageJournal() throws IOException {
        var frames = new TreeMap<Long, Frame>();
        for (Path path : disk.allFiles()) {
            if (path.getParent().endsWith(Journal.DIRECTORY)) {
                try (AppendFile file = disk.open(path)) {
                    for (long at = 0; at < file.size(); at += AppendFile.BLOCK_BYTES) {
                        var header = ByteBuffer.allocate(48);
                        file.read(header, at);
                        if (header.getInt(0) == FRAME_MAGIC) {
                            frames.put(header.getLong(32), new Frame(path, at));
                        }
                    }
                }
            }
        }
        if (!frames.isEmpty()) {
            List<Frame> newestFirst = List.copyOf(frames.descendingMap().values());
            Frame frame = newestFirst.get(random.nextBoolean() ? 0 : random.nextInt(frames.size()));
            disk.flipBit(frame.file, frame.position + 100, 0);
            isJournalDamaged = true;
        }
    }

    private record Frame(Path file, long position) {}

    private void start() throws IOException {
        process = new SimProcess(scheduler);
        poolMemory = new SharedPool(poolBytes);
        // After a kill, the replay must not need space.
        directory =
                LogDirectory.open(
                        disk,
                        ROOT,
                        1,
                        "c",
                        () -> new UUID(random.nextLong(), random.nextLong()),
                        _ -> {},
                        journal,
                        new VolumeLimits(
                                0,
                                0,
                                new OpenFiles(100),
                                Runnable::run,
                                new TailPool(chunkBytes, poolMemory, ByteBuffer::allocate)
                                        .withSmall(
                                                new TailPool(
                                                        4 * chunkBytes,
                                                        poolMemory,
                                                        ByteBuffer::allocate))));
        disk.capacityBytes(Long.MAX_VALUE);
        wasFull = false;
        JournalReplay.Replayed replayed = directory.replayed();
        Violation.require(
                isJournalDamaged || replayed.damage() == null,
                "an intact journal is reported as damaged");
        Violation.require(
                isJournalDamaged || !wasKilled || !replayed.isLastIncomplete(),
                "a kill is reported as damage");
        boolean isLossReported =
                isJournalDamaged
                        && (replayed.damage() != null
                                || (!wasKilled && replayed.isLastIncomplete()));
        isJournalDamaged = false;
        var threads = new SimWork(process, random, () -> SYNC_NS_MAX);
        syncs = new SimSyncs(directory, clock, DiskObserver.NONE, threads);
        var loops = new ArrayList<SimLoop>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            loops.add(new SimLoop(process, Integer.MAX_VALUE));
        }
        isWriting = true;
        for (Writer writer : writers) {
            writer.start(loops.get(writer.partition % loops.size()), isLossReported);
        }
    }

    private final class SlowSocket implements WritableByteChannel {
        private final ByteBuffer expected;

        SlowSocket(ByteBuffer expected) {
            this.expected = expected;
        }

        @Override
        public int write(ByteBuffer bytes) {
            for (int left = random.nextInt(20); left > 0; left--) {
                scheduler.step();
            }
            Violation.require(
                    bytes.equals(expected.limit(bytes.remaining())),
                    "a reader sees a reused buffer");
            return bytes.remaining();
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    private record Sent(int crc, long atNs) {}

    /** Keeps five batches of one record in flight. */
    private final class Writer {
        private final int partition;
        private final int bytesMax;
        private final List<Integer> acknowledged = new ArrayList<>();
        private final Queue<Sent> sent = new ArrayDeque<>();
        private final BatchHeader header = new BatchHeader();
        private PartitionLog log;
        private SimLoop loop;

        Writer(int partition, int bytesMax) {
            this.partition = partition;
            this.bytesMax = bytesMax;
        }

        void start(SimLoop ownLoop, boolean isLossReported) throws IOException {
            loop = ownLoop;
            log =
                    directory.openLog(
                            new PartitionName("t", partition),
                            new UUID(1, 2),
                            config,
                            new BatchValidator());
            if (isLossReported && log.view().endOffset() < acknowledged.size()) {
                acknowledged.subList((int) log.view().endOffset(), acknowledged.size()).clear();
            }
            for (int offset = 0; offset < acknowledged.size(); offset++) {
                if (offset >= log.view().endOffset() || crcAt(offset) != acknowledged.get(offset)) {
                    throw new Violation("log %d lost acknowledged offset %d", partition, offset);
                }
            }
            log.truncateTo(acknowledged.size(), NOW_MS);
            sent.clear();
            for (int i = 0; i < 5; i++) {
                sendSoon();
            }
        }

        private int crcAt(long offset) throws IOException {
            var slice = (LogSlice) log.view().read(offset, 1, offset + 1, true);
            var batch = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(batch, slice.position());
            return header.wrap(batch.flip(), 0).isCrcValid() ? header.crc() : 0;
        }

        /** Other threads go on while a socket takes the bytes of a recent record. */
        void readSlowly() throws IOException {
            int offset = acknowledged.size() - 1 - random.nextInt(8);
            if (offset < 0 || disk.hasFailed()) {
                return;
            }
            if (crcAt(offset) != acknowledged.get(offset)) {
                throw new Violation("log %d returns other bytes at offset %d", partition, offset);
            }
            var slice = (LogSlice) log.view().read(offset, 1, offset + 1, true);
            var expected = ByteBuffer.allocate(slice.sizeInBytes());
            slice.file().read(expected, slice.position());
            slice.file()
                    .channelOrNull()
                    .transferTo(
                            slice.position(), slice.sizeInBytes(), new SlowSocket(expected.flip()));
        }

        /** Acknowledges the records that wait for a sync, as a new {@code flush.messages} does. */
        void deferSyncs() {
            log.configure(config.toBuilder().flushMessages(1000).build());
            while (acknowledged.size() < log.durableOffset() && !sent.isEmpty()) {
                acknowledged.add(sent.remove().crc());
            }
        }

        private void sendSoon() {
            if (isWriting) {
                process.after(random.nextLong(SYNC_NS_MAX / 4), () -> loop.execute(this::send));
            }
        }

        private void send() {
            try {
                if (random.nextInt(60) == 0 && log.failure() == null && !wasFull) {
                    // As on a follower, records that were synced can be replaced.
                    int kept = Math.max(0, acknowledged.size() - random.nextInt(4));
                    acknowledged.subList(kept, acknowledged.size()).clear();
                    sent.forEach(_ -> sendSoon());
                    sent.clear();
                    log.truncateTo(acknowledged.size(), NOW_MS);
                }
                var value = new byte[1 + random.nextInt(bytesMax)];
                random.nextBytes(value);
                var batch = new BatchWriter(Compression.NONE, 1 << 20);
                batch.append(NOW_MS, null, value, List.of());
                var request = new AppendRequest(batch.build(), AppendOrigin.CLIENT);
                if (log.append(request, 0, NOW_MS) instanceof AppendResult.Appended appended) {
                    sent.add(new Sent(crcAt(appended.firstOffset()), scheduler.nowNs()));
                    onSynced();
                }
            } catch (IOException e) {
                if (!disk.hasFailed()) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        private void onSynced() {
            while (acknowledged.size() < log.durableOffset() && !sent.isEmpty()) {
                acknowledged.add(sent.remove().crc());
                sendSoon();
            }
            syncs.request(log, loop, this::onSynced);
        }

        void checkWait() {
            Sent oldest = sent.peek();
            if (oldest != null
                    && !disk.hasFailed()
                    && !wasFull
                    && scheduler.nowNs() - oldest.atNs() > WAIT_NS_MAX) {
                throw new Violation("log %d waits while others are synced", partition);
            }
        }
    }
}

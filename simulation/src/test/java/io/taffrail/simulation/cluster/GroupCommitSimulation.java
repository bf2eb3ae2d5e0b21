package io.taffrail.simulation.cluster;

import io.taffrail.broker.storage.LogConfig;
import io.taffrail.broker.storage.PartitionName;
import io.taffrail.broker.storage.directory.DiskObserver;
import io.taffrail.broker.storage.directory.LogDirectory;
import io.taffrail.broker.storage.journal.Journal;
import io.taffrail.broker.storage.log.PartitionLog;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.broker.storage.validation.AppendOrigin;
import io.taffrail.broker.storage.validation.AppendRequest;
import io.taffrail.broker.storage.validation.AppendResult;
import io.taffrail.broker.storage.validation.BatchValidator;
import io.taffrail.broker.storage.volume.VolumeLimits;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.simulation.disk.SimDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.UUID;

/**
 * Bulk and small writers on several loops share one group commit, so that each log alternates
 * between the journal and syncs in place. Logs are truncated, a sync fails and the power is lost.
 */
final class GroupCommitSimulation {

    private static final Journal.Size JOURNAL = new Journal.Size(3, 128 << 10, 64 << 10);
    private static final long NOW_MS = 1_700_000_000_000L;
    private static final long SYNC_NS_MAX = 1_000_000;

    /** The running sync, another loop's group and its own group, each after a commit. */
    private static final long WAIT_NS_MAX = 8 * SYNC_NS_MAX;

    private static final int STARTS = 4;

    private final Random random;
    private final SimScheduler scheduler;
    private final SimDisk disk;
    private final List<Writer> writers = new ArrayList<>();

    private SimProcess process;
    private SimSyncs syncs;
    private boolean isWriting;

    GroupCommitSimulation(long seed) {
        random = new Random(seed);
        scheduler = new SimScheduler(random);
        disk = new SimDisk(random);
        for (int left = 3 + random.nextInt(8); left > 0; left--) {
            writers.add(new Writer(left, random.nextInt(4) == 0 ? 100 : 4_000));
        }
    }

    void run() throws IOException {
        for (int i = 0; i < STARTS; i++) {
            start();
            if (random.nextInt(4) == 0) {
                disk.failSyncAfter(random.nextInt(60));
            }
            for (int left = random.nextInt(1_500); left > 0 && scheduler.step(); left--) {
                writers.forEach(Writer::checkWait);
            }
            isWriting = false;
            if (random.nextBoolean()) {
                while (scheduler.step()) {
                    writers.forEach(Writer::checkWait);
                }
                Violation.require(
                        disk.hasFailed() || writers.stream().allMatch(each -> each.sent.isEmpty()),
                        "a write is never acknowledged");
            }
            process.kill();
            disk.crash();
        }
        start();
    }

    private void start() throws IOException {
        process = new SimProcess(scheduler);
        LogDirectory directory =
                LogDirectory.open(
                        disk,
                        Path.of("/data"),
                        1,
                        "c",
                        () -> new UUID(random.nextLong(), random.nextLong()),
                        _ -> {},
                        JOURNAL,
                        VolumeLimits.none());
        var threads = new SimWork(process, random, () -> SYNC_NS_MAX);
        syncs = new SimSyncs(directory, Clock.system(), DiskObserver.NONE, threads);
        var loops = new ArrayList<SimLoop>();
        for (int left = 1 + random.nextInt(3); left > 0; left--) {
            loops.add(new SimLoop(process, Integer.MAX_VALUE));
        }
        isWriting = true;
        for (Writer writer : writers) {
            writer.start(directory, loops.get(writer.partition % loops.size()));
        }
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

        void start(LogDirectory directory, SimLoop ownLoop) throws IOException {
            loop = ownLoop;
            log =
                    directory.openLog(
                            new PartitionName("t", partition),
                            new UUID(1, 2),
                            LogConfig.DEFAULT,
                            new BatchValidator());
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

        private void sendSoon() {
            if (isWriting) {
                process.after(random.nextLong(SYNC_NS_MAX / 4), () -> loop.execute(this::send));
            }
        }

        private void send() {
            try {
                if (random.nextInt(40) == 0 && log.failure() == null) {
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
                    && scheduler.nowNs() - oldest.atNs() > WAIT_NS_MAX) {
                throw new Violation("log %d waits while others are synced", partition);
            }
        }
    }
}

package io.taffrail.broker.expiry;

import io.taffrail.broker.storage.Checkpoint;
import io.taffrail.kernel.disk.Disk;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import io.taffrail.kernel.runtime.Loop;
import io.taffrail.protocol.wire.ExpiredRange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps an {@link ExpiryLedger} through a restart (docs/formats/log-directory.md). It writes in the
 * background, because retention must not wait for it, and may be what frees a full disk.
 */
public final class LedgerFile {
    static final String NAME = "expired-offsets";

    private static final Logger LOG = LoggerFactory.getLogger(LedgerFile.class);
    private static final int VERSION = 0;

    /** One retention check adds a range for each of many partitions. */
    private static final long PAUSE_MS = 250;

    private final ExpiryLedger ledger;
    private final Disk disk;
    private final Supplier<List<Path>> directories;
    private final AtomicInteger unsaved = new AtomicInteger();

    /**
     * @param directories the online log directories; the first has the file
     */
    public LedgerFile(ExpiryLedger ledger, Disk disk, Supplier<List<Path>> directories) {
        this.ledger = ledger;
        this.disk = disk;
        this.directories = directories;
    }

    /** Loads the file, and saves later changes on that loop. */
    public void start(Loop loop) {
        load();
        ledger.listen(() -> {
            if (unsaved.getAndIncrement() == 0) {
                loop.execute(() -> saveUntilCurrent(loop));
            }
        });
    }

    private void saveUntilCurrent(Loop loop) {
        int changes = unsaved.get();
        save();
        loop.schedule(
                PAUSE_MS,
                () -> {
                    if (unsaved.addAndGet(-changes) > 0) {
                        saveUntilCurrent(loop);
                    }
                });
    }

    private @Nullable Path path() {
        List<Path> online = directories.get();
        return online.isEmpty() ? null : online.getFirst().resolve(NAME);
    }

    void load() {
        Path path = path();
        try {
            if (path == null || !disk.exists(path)) {
                return;
            }
            var file = new FieldReader(ByteBuffer.wrap(Checkpoint.readAll(disk, path)));
            int version = file.u8();
            byte[] content = file.bytes();
            if (version != VERSION || file.number() != checksum(content)) {
                throw new IOException("it is damaged, or its version is not " + VERSION);
            }
            var in = new FieldReader(ByteBuffer.wrap(content));
            in.list(() -> ExpiredRange.read(in)).stream()
                    .sorted(Comparator.comparingLong(each -> each.loss().timeMs()))
                    .forEach(ledger::add);
        } catch (IOException | UnreadableMetadata e) {
            LOG.warn(
                    "ignoring {}, so losses just before this start may not be reported: {}",
                    path,
                    e.getMessage());
        }
    }

    void save() {
        Path path = path();
        if (path == null) {
            return;
        }
        var ranges = new FieldWriter();
        ranges.list(ledger.all(), each -> each.write(ranges));
        byte[] content = ranges.toBytes();
        var file = new FieldWriter();
        file.u8(VERSION);
        file.bytes(content);
        file.number(checksum(content));
        try {
            Checkpoint.replace(disk, path, file.toBytes());
        } catch (IOException e) {
            // Gateways still get the ranges from memory, and the logs report a failing disk.
            LOG.debug("cannot write {}", path, e);
        }
    }

    private static long checksum(byte[] content) {
        var crc = new CRC32C();
        crc.update(content);
        return crc.getValue();
    }
}

package io.taffrail.backup;

import io.taffrail.backup.Manifest.Partition;
import io.taffrail.backup.kafka.Logs;
import io.taffrail.backup.kafka.PartitionRef;
import io.taffrail.backup.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.GapBatch;
import java.nio.ByteBuffer;

/**
 * Writes one partition of a backup at its original offsets, from wherever its log ends. Empty
 * batches take the place of deleted records, aborted records and transaction markers.
 */
final class PartitionRestore {

    /** A segment stores offsets relative to its first, and leaves this much room for a batch. */
    private static final int GAP_OFFSETS_MAX = 1_000_000;

    private static final int REQUEST_BYTES = 1 << 20;

    private final Logs logs;
    private final Repository repository;
    private final Run run;
    private final PartitionRef target;
    private final BatchHeader header = new BatchHeader();
    private final ByteBuffer request;
    private long nextOffset;
    private long newestMs = BatchHeader.NO_TIMESTAMP;

    PartitionRestore(Logs logs, Repository repository, Run run, PartitionRef target) {
        this.logs = logs;
        this.repository = repository;
        this.run = run;
        this.target = target;
        this.request = ByteBuffer.allocate(Math.min(REQUEST_BYTES, run.limits().objectBytes()));
    }

    void write(Partition source) {
        nextOffset = logs.restore(target, ByteBuffer.allocate(0));
        repository.forEachRange(
                source,
                range -> {
                    if (range.endOffset() <= nextOffset) {
                        run.progress().advance(range.bytes(), 0);
                    } else {
                        write(repository.read(range));
                        run.onCopied(range.bytes(), range.bytes());
                    }
                });
        fillTo(source.endOffset());
        flush();
        // The offsets of internal topics have no meaning to clients.
        if (source.startOffset() > 0 && !StateTopics.contains(target.topic())) {
            logs.deleteBefore(target, source.startOffset());
        }
    }

    private void write(ByteBuffer batches) {
        for (int at = 0; header.wrapIfComplete(batches, at); at += header.sizeInBytes()) {
            if (header.lastOffset() >= nextOffset) {
                header.detach();
                newestMs = header.maxTimestamp();
                fillTo(header.baseOffset());
                add(batches.slice(at, header.sizeInBytes()));
                nextOffset = header.nextOffset();
            }
        }
    }

    private void fillTo(long offset) {
        while (nextOffset < offset) {
            long end = Math.min(offset, nextOffset + GAP_OFFSETS_MAX);
            add(GapBatch.of(nextOffset, end - 1, -1, newestMs));
            nextOffset = end;
        }
    }

    private void add(ByteBuffer batch) {
        if (batch.remaining() > request.remaining()) {
            flush();
        }
        if (batch.remaining() > request.remaining()) {
            logs.restore(target, batch);
        } else {
            request.put(batch);
        }
    }

    private void flush() {
        if (request.position() > 0) {
            logs.restore(target, request.flip());
            request.clear();
        }
    }
}

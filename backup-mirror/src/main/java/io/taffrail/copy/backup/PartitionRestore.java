package io.taffrail.copy.backup;

import io.taffrail.copy.RestoredBatches;
import io.taffrail.copy.backup.Manifest.Partition;
import io.taffrail.copy.kafka.Logs;
import io.taffrail.copy.kafka.PartitionRef;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.metadata.StateTopics;
import io.taffrail.protocol.records.BatchHeader;
import java.nio.ByteBuffer;

/** Writes one partition of a backup at its original offsets, from wherever its log ends. */
final class PartitionRestore {

    private static final int REQUEST_BYTES = 1 << 20;

    private final Logs logs;
    private final Repository repository;
    private final Run run;
    private final PartitionRef target;

    private final ByteBuffer request;

    PartitionRestore(Logs logs, Repository repository, Run run, PartitionRef target) {
        this.logs = logs;
        this.repository = repository;
        this.run = run;
        this.target = target;
        this.request = ByteBuffer.allocate(Math.min(REQUEST_BYTES, run.limits().objectBytes()));
    }

    void write(Partition source) {
        var log =
                new RestoredBatches(
                        logs.restore(target, ByteBuffer.allocate(0)),
                        BatchHeader.NO_TIMESTAMP,
                        this::add);
        repository.forEachRange(
                source,
                range -> {
                    if (range.endOffset() <= log.nextOffset()) {
                        run.progress().advance(range.bytes(), 0);
                    } else {
                        log.add(repository.read(range));
                        run.onCopied(range.bytes(), range.bytes());
                    }
                });
        log.fillTo(source.endOffset());
        flush();
        // The offsets of internal topics have no meaning to clients.
        if (source.startOffset() > 0 && !StateTopics.contains(target.topic())) {
            logs.deleteBefore(target, source.startOffset());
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

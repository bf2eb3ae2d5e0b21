package io.taffrail.simulation.gateway;

import io.taffrail.broker.storage.read.LogView;
import io.taffrail.broker.storage.read.ReadResult.LogSlice;
import io.taffrail.protocol.records.BatchHeader;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.TransactionMarker;
import io.taffrail.simulation.cluster.Violation;
import io.taffrail.simulation.gateway.WriteLedger.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Derives the committed records of a log from its transaction markers alone, without the aborted
 * transaction index or the read cursor.
 */
final class CommittedLog {

    private CommittedLog() {}

    /** Reads records whose value is a number. */
    static Map<Place, Long> of(int partition, LogView log) {
        return of(
                partition,
                log,
                record -> {
                    ByteBuffer value = Objects.requireNonNull(record.value());
                    return value.getLong(value.position());
                });
    }

    static <T> Map<Place, T> of(int partition, LogView log, Function<BatchReader, T> content) {
        Map<Place, T> committed = new HashMap<>();
        Map<Long, Map<Place, T>> open = new HashMap<>();
        var header = new BatchHeader();
        try (var reader = new BatchReader(1 << 20, 1 << 20)) {
            for (long offset = log.logStartOffset();
                    offset < log.endOffset();
                    offset = header.nextOffset()) {
                if (!(log.read(offset, 1, log.endOffset(), true) instanceof LogSlice slice)
                        || slice.file() == null) {
                    throw new Violation("partition %d has nothing at offset %d", partition, offset);
                }
                ByteBuffer bytes = ByteBuffer.allocate(slice.sizeInBytes());
                slice.file().read(bytes, slice.position());
                header.wrap(bytes.flip(), 0);
                if (header.isControl()) {
                    Map<Place, T> ended = open.remove(header.producerId());
                    if (ended != null
                            && Objects.requireNonNull(TransactionMarker.in(bytes, 0)).isCommit()) {
                        committed.putAll(ended);
                    }
                    continue;
                }
                Map<Place, T> target =
                        header.isTransactional()
                                ? open.computeIfAbsent(header.producerId(), _ -> new HashMap<>())
                                : committed;
                reader.open(bytes, 0);
                while (reader.next()) {
                    if (reader.offset() >= offset) {
                        target.put(new Place(partition, reader.offset()), content.apply(reader));
                    }
                }
            }
        } catch (IOException | CorruptBatchException e) {
            throw new Violation("partition %d is unreadable: %s", partition, e);
        }
        return committed;
    }
}

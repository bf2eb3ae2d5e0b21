package io.taffrail.gateway.stream;

import io.taffrail.gateway.link.Answer;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.PartitionReader.Fetched;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.kernel.fault.Rejected;
import io.taffrail.protocol.records.CorruptBatchException;
import java.lang.ref.WeakReference;
import org.jspecify.annotations.Nullable;

/**
 * Fetches records for one subscription that the ring no longer has. It keeps the last chunk for the
 * next round unless other subscriptions need the memory.
 */
final class CatchUpReader {

    private static final WeakReference<@Nullable FetchedChunk> NOTHING = new WeakReference<>(null);

    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final int fetchBytes;
    private WeakReference<@Nullable FetchedChunk> last = NOTHING;

    CatchUpReader(PartitionReader reader, KnownSchemas schemas, int fetchBytes) {
        this.schemas = schemas;
        this.reader = reader;
        this.fetchBytes = fetchBytes;
    }

    Answer<FetchedChunk> read(TopicPartition partition, long offset) throws CorruptBatchException {
        FetchedChunk known = last.get();
        if (known != null && known.covers(partition, offset)) {
            return Answer.of(known);
        }
        return switch (reader.fetch(partition, offset, fetchBytes, 0).join()) {
            case Answer.Given<Fetched>(Fetched fetched) -> {
                FetchedChunk chunk = FetchedChunk.read(partition, fetched, offset, schemas);
                last = new WeakReference<>(chunk);
                yield Answer.of(chunk);
            }
            case Answer.Refused<Fetched>(Rejected rejected) -> Answer.refused(rejected);
        };
    }
}

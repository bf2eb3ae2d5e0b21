package io.taffrail.gateway.rest.support;

import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.webhook.Routing;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the ways in which a key is stored in records that its target may never have seen. A schema
 * under any subject can encode it, so only the log can tell.
 */
final class KeyEncodingScan {

    private static final int FETCH_BYTES = 256 * 1024;
    private static final long SEARCH_MS = 10_000;

    private final WebhookServices services;
    private final String key;
    private final DataDecoder keys;
    private final Set<Long> hashes = new HashSet<>();
    private boolean hasEncodedKeys;

    private KeyEncodingScan(WebhookServices services, String topic, String key) {
        this.services = services;
        this.key = key;
        this.keys = DataDecoder.ofKeys(services.queues().schemas(), topic);
    }

    /**
     * Reads on only if the first records have keys with a schema, and for a limited time.
     *
     * @param offsets where each partition starts
     */
    static Set<Long> hashes(WebhookServices services, String topic, String key, List<Long> offsets)
            throws InterruptedException {
        var scan = new KeyEncodingScan(services, topic, key);
        long endMs = services.queues().monotonicMs() + SEARCH_MS;
        Map<TopicPartition, Long> open = new LinkedHashMap<>();
        for (int partition = 0; partition < offsets.size(); partition++) {
            open.put(new TopicPartition(topic, partition), offsets.get(partition));
        }
        do {
            for (var each : Map.copyOf(open).entrySet()) {
                long next = scan.read(each.getKey(), each.getValue());
                open.compute(each.getKey(), (_, _) -> next < 0 ? null : next);
            }
        } while (scan.hasEncodedKeys && !open.isEmpty() && services.queues().monotonicMs() < endMs);
        return scan.hashes;
    }

    /** Returns the next offset, or -1 at the end. */
    private long read(TopicPartition partition, long offset) throws InterruptedException {
        try (ReservedMemory heap =
                        services.queues().memory().reading().takeInProgress(FETCH_BYTES);
                var large = new LargeBatchMemory().releasing(heap::close)) {
            Read read =
                    large.read(
                            services.logs().reader(),
                            reader ->
                                    new ReadCursor(reader, partition, offset)
                                            .skippingDeleted()
                                            .next(FETCH_BYTES));
            if (read instanceof Read.Failure failure) {
                throw new ProblemException(Problem.of(failure.why()));
            }
            if (!(read instanceof Read.Records records)) {
                return -1;
            }
            FetchedChunk chunk = FetchedChunk.of(records, services.queues().schemas());
            heap.adjust(chunk.heapBytes());
            chunk.walk(FetchedChunk.run(0, chunk.recordCount()), (_, record) -> visit(record));
            return chunk.nextOffset() < chunk.endOffset() ? chunk.nextOffset() : -1;
        } catch (CorruptBatchException e) {
            throw new ProblemException(Problem.of(Read.corrupt(e)));
        }
    }

    private void visit(BatchReader record) {
        if (record.key() instanceof ByteBuffer stored && keys.find(stored, record, false)) {
            hasEncodedKeys = true;
            if (key.equals(Routing.keyText(keys, record))) {
                hashes.add(KeyHash.of(record).high());
            }
        }
    }
}

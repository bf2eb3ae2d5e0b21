package io.taffrail.gateway.rest.support;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.http.route.RouteMatch;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.schema.DataDecoder;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.RecordFilter;
import io.taffrail.gateway.webhook.Routing;
import io.taffrail.gateway.webhook.WebhookServices;
import io.taffrail.kernel.metadata.TopicImage;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.KeyHash;
import io.taffrail.protocol.wire.QueueCommand.Item;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a queue needs to know about one record of its topic.
 *
 * @param key null if it has none that is text
 * @param isExcluded whether the filters that apply to its key exclude it now
 */
record StoredRecord(
        int partition,
        long offset,
        long timestampMs,
        @Nullable String key,
        @Nullable KeyHash keyHash,
        boolean isExcluded) {

    private static final int HEAP_BYTES = 64 * 1024;

    Item item() {
        return Item.ofKey(partition, offset, keyHash);
    }

    /**
     * Reads the record that the path names. For a browser token, another key's record is missing.
     *
     * @param filterOfKey must not wait
     */
    static StoredRecord read(
            HttpCall call,
            RouteMatch path,
            WebhookServices services,
            Function<@Nullable String, List<String>> filterOfKey)
            throws InterruptedException {
        return read(
                call, path.topic(), path.partition(), path.get("offset"), services, filterOfKey);
    }

    static StoredRecord read(
            HttpCall call,
            String name,
            int number,
            String text,
            WebhookServices services,
            Function<@Nullable String, List<String>> filterOfKey)
            throws InterruptedException {
        TopicImage topic = orProblem(services.queues().metadata().topic(name));
        if (topic.partition(number) == null || !text.matches("\\d{1,18}")) {
            throw new ProblemException(
                    Problem.badRequest(
                            "partition is %d and offset is '%s': use a partition from 0 to %d, and a number"
                                    .formatted(number, text, topic.partitions().size() - 1)));
        }
        var partition = new TopicPartition(topic.name(), number);
        StoredRecord found = find(services, partition, Long.parseLong(text), filterOfKey);
        TokenScope scope = call.caller().scope();
        if (found == null
                || (scope != null
                        && (found.key == null
                                || !scope.hasKey(found.key.getBytes(StandardCharsets.UTF_8))))) {
            throw new ProblemException(
                    Problem.notFound(
                            "topic %s has no committed record%s at offset %s of partition %d: check the position, and the topic's retention"
                                    .formatted(
                                            topic.name(),
                                            scope == null ? "" : " of this key",
                                            text,
                                            number)));
        }
        return found;
    }

    private static @Nullable StoredRecord find(
            WebhookServices services,
            TopicPartition partition,
            long offset,
            Function<@Nullable String, List<String>> filterOfKey)
            throws InterruptedException {
        KnownSchemas schemas = services.queues().schemas();
        try (ReservedMemory heap = services.queues().memory().reading().takeInProgress(HEAP_BYTES);
                var large = new LargeBatchMemory().releasing(heap::close)) {
            Read read =
                    large.read(
                            services.logs().reader().of(Isolation.COMMITTED),
                            reader ->
                                    new ReadCursor(reader, partition, offset)
                                            .confirmingEnd()
                                            .next(PartitionReader.ONE_RECORD));
            if (read instanceof Read.Failure failure && !(read instanceof Read.OutOfRange)) {
                throw new ProblemException(Problem.of(failure.why()));
            }
            if (!(read instanceof Read.Records records)) {
                return null;
            }
            FetchedChunk chunk = FetchedChunk.of(records, schemas);
            heap.adjust(chunk.heapBytes());
            List<StoredRecord> found = new ArrayList<>();
            if (chunk.recordCount() > 0 && chunk.offset(0) == offset) {
                chunk.walk(
                        FetchedChunk.run(0, 1),
                        (_, record) -> found.add(of(record, partition, schemas, filterOfKey)));
            }
            return found.isEmpty() ? null : found.getFirst();
        } catch (CorruptBatchException e) {
            throw new ProblemException(Problem.of(Read.corrupt(e)));
        }
    }

    private static StoredRecord of(
            BatchReader record,
            TopicPartition partition,
            KnownSchemas schemas,
            Function<@Nullable String, List<String>> filterOfKey)
            throws CorruptBatchException {
        String key = Routing.keyText(DataDecoder.ofKeys(schemas, partition.topic()), record);
        return new StoredRecord(
                partition.partition(),
                record.offset(),
                record.timestamp(),
                key,
                record.hasKey() ? KeyHash.of(record) : null,
                RecordFilter.parse(filterOfKey.apply(key))
                        .matcher(schemas, partition.topic())
                        .excludes(record));
    }
}

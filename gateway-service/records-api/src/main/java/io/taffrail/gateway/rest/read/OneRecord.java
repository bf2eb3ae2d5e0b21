package io.taffrail.gateway.rest.read;

import static io.taffrail.gateway.http.ProblemException.orProblem;

import io.taffrail.gateway.clusterclient.Isolation;
import io.taffrail.gateway.clusterclient.LargeBatchMemory;
import io.taffrail.gateway.clusterclient.PartitionReader;
import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.ReadCursor;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.table.OpenTransactionWaiter;
import io.taffrail.kernel.fault.Rejection;
import io.taffrail.kernel.runtime.Scheduler;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code GET /topics/{t}/partitions/{p}/records/{offset}}: one record as JSON. */
final class OneRecord {

    /** Reserved until the size of the batch is known. */
    private static final int HEAP_BYTES = 64 * 1024;

    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final RequestMemory memory;
    private final OpenTransactionWaiter transactions;

    OneRecord(PartitionReader reader, KnownSchemas schemas, RequestMemory memory) {
        this.schemas = schemas;
        this.reader = reader;
        this.memory = memory;
        this.transactions = new OpenTransactionWaiter(reader, Scheduler.SYSTEM);
    }

    void send(HttpCall call, TopicPartition partition, String offsetText)
            throws IOException, InterruptedException {
        long offset = offset(offsetText);
        Encoding encoding = SubscribeQuery.encoding(call, Framing.LINE);
        Isolation isolation = SubscribeQuery.isolation(call);
        // Off-heap, because the client may not read it.
        try (HeldBytes json = memory.hold()) {
            long missingBytes = hold(partition, offset, isolation, encoding, json, false);
            if (missingBytes == 0
                    && json.size() == 0
                    && mayHaveAppeared(partition, offset, isolation)) {
                missingBytes = hold(partition, offset, isolation, encoding, json, false);
            }
            if (missingBytes > 0) {
                Rejection rejection = json.reserve(missingBytes);
                if (rejection != null) {
                    throw new ProblemException(Problem.of(rejection));
                }
                var _ = hold(partition, offset, isolation, encoding, json, true);
            }
            if (json.size() == 0) {
                throw new ProblemException(Problem.notFound(notFoundMessage(partition, offset)));
            }
            call.response().setStatus(200);
            call.response().setContentType("application/json");
            call.response().setContentLengthLong(json.size());
            json.writeTo(call.response().getOutputStream());
        }
    }

    /** An acknowledged record can follow an open transaction, which normally ends at once. */
    private boolean mayHaveAppeared(TopicPartition partition, long offset, Isolation isolation) {
        PartitionReader all = reader.of(Isolation.UNCOMMITTED);
        return isolation == Isolation.COMMITTED
                && offset < orProblem(all.offset(partition, PartitionReader.LATEST).join())
                && orProblem(transactions.awaitEnd(partition, offset).join()).isEmpty();
    }

    /**
     * Appends the record to the held bytes, if it exists.
     *
     * @return the number of bytes that must be reserved first, or 0
     */
    private long hold(
            TopicPartition partition,
            long offset,
            Isolation isolation,
            Encoding encoding,
            HeldBytes held,
            boolean isReserved)
            throws InterruptedException {
        try (ReservedMemory heap = memory.reading().takeInProgress(HEAP_BYTES);
                var large = new LargeBatchMemory().releasing(heap::close)) {
            Read read =
                    large.read(
                            reader.of(isolation),
                            limited ->
                                    new ReadCursor(limited, partition, offset)
                                            .confirmingEnd()
                                            .next(PartitionReader.ONE_RECORD));
            JsonBytes json = find(read, offset, encoding, heap);
            if (json == null) {
                return 0;
            }
            boolean isSmall = json.size() <= HeldBytes.FIRST_BYTES;
            if (!isSmall && !isReserved && !held.tryReserve(json.size())) {
                return json.size();
            }
            held.append(json.array(), 0, json.size());
            return 0;
        } catch (CorruptBatchException e) {
            throw ProxyRecords.corrupt(e);
        }
    }

    private static long offset(String text) {
        try {
            long offset = Long.parseLong(text);
            if (offset >= 0) {
                return offset;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new ProblemException(
                Problem.badRequest("offset " + text + " is not a non-negative integer"));
    }

    private @Nullable JsonBytes find(Read read, long offset, Encoding encoding, ReservedMemory heap)
            throws CorruptBatchException {
        return switch (read) {
            case Read.CaughtUp _, Read.OutOfRange _ -> null;
            case Read.Failure failure -> throw new ProblemException(Problem.of(failure.why()));
            case Read.Records records -> {
                FetchedChunk chunk = FetchedChunk.of(records, schemas);
                heap.adjust(chunk.heapBytes());
                if (chunk.recordCount() == 0 || chunk.offset(0) != offset) {
                    yield null;
                }
                var out = new JsonBytes(1024);
                chunk.encode(encoding, 0, 1, out, () -> {});
                yield out;
            }
        };
    }

    /** Explains why the record does not exist, with the log's offset range. */
    private String notFoundMessage(TopicPartition partition, long offset) {
        PartitionReader all = reader.of(Isolation.UNCOMMITTED);
        long start = orProblem(all.offset(partition, PartitionReader.EARLIEST).join());
        long end = orProblem(all.offset(partition, PartitionReader.LATEST).join());
        String place = partition.topic() + " has no record at offset " + offset;
        String of = " of partition " + partition.partition() + ": ";
        if (start == end) {
            return place + of + "the partition is empty, and its next offset is " + end;
        }
        String range = "the log has offsets " + start + " to " + (end - 1);
        boolean isGap = offset >= start && offset < end;
        return place
                + of
                + range
                + (isGap
                        ? ", and this one was compacted or erased, is a transaction marker, belongs to an open or aborted"
                                + " transaction, or follows an open one"
                        : "");
    }
}

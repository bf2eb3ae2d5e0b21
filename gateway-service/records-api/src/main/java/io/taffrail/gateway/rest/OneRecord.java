package io.taffrail.gateway.rest;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.link.Isolation;
import io.taffrail.gateway.link.PartitionReader;
import io.taffrail.gateway.link.Read;
import io.taffrail.gateway.link.ReadCursor;
import io.taffrail.gateway.link.TopicPartition;
import io.taffrail.gateway.memory.RequestMemory;
import io.taffrail.gateway.memory.ReservedMemory;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.FetchedChunk;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.protocol.records.CorruptBatchException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** {@code GET /topics/{t}/partitions/{p}/records/{offset}}: one record as JSON. */
final class OneRecord {

    /** A batch comes whole, however little is asked for. */
    private static final int FETCH_BYTES = 1024;

    private static final int HEAP_PER_FETCHED_BYTE = 4;

    private final PartitionReader reader;
    private final KnownSchemas schemas;
    private final RequestMemory memory;

    OneRecord(PartitionReader reader, KnownSchemas schemas, RequestMemory memory) {
        this.schemas = schemas;
        this.reader = reader;
        this.memory = memory;
    }

    void send(HttpCall call, TopicPartition partition, String offsetText)
            throws IOException, InterruptedException {
        long offset = offset(offsetText);
        Encoding encoding = SubscribeQuery.encoding(call, Framing.LINE);
        byte[] json;
        try (ReservedMemory heap = memory.reading().takeToGoOn(FETCH_BYTES)) {
            json = find(partition, offset, SubscribeQuery.isolation(call), encoding, heap);
        } catch (CorruptBatchException e) {
            throw ProxyRecords.corrupt(e);
        }
        if (json == null) {
            throw new ProblemException(Problem.notFound(absence(partition, offset)));
        }
        call.json(200, json);
    }

    private static long offset(String text) {
        try {
            long offset = Long.parseLong(text);
            if (offset >= 0) {
                return offset;
            }
        } catch (NumberFormatException e) {
            // Said below.
        }
        throw new ProblemException(
                Problem.badRequest("offset " + text + " is not a number from 0"));
    }

    private byte @Nullable [] find(
            TopicPartition partition,
            long offset,
            Isolation isolation,
            Encoding encoding,
            ReservedMemory heap)
            throws CorruptBatchException {
        return switch (new ReadCursor(reader.of(isolation), partition, offset).next(FETCH_BYTES)) {
            case Read.CaughtUp _, Read.OutOfRange _ -> null;
            case Read.Failure failure -> throw new ProblemException(Problem.of(failure.why()));
            case Read.Records records -> {
                FetchedChunk chunk = FetchedChunk.of(records, schemas);
                heap.adjust(HEAP_PER_FETCHED_BYTE * (long) chunk.weightBytes());
                if (chunk.recordCount() == 0 || chunk.offset(0) != offset) {
                    yield null;
                }
                var out = new JsonBytes(1024);
                chunk.encode(encoding, 0, 1, out, () -> {});
                yield out.toByteArray();
            }
        };
    }

    /** Why there is no such record, with the bounds of the log. */
    private String absence(TopicPartition partition, long offset) {
        PartitionReader all = reader.of(Isolation.UNCOMMITTED);
        long start = ReadEndpoint.orProblem(all.offset(partition, PartitionReader.EARLIEST).join());
        long end = ReadEndpoint.orProblem(all.offset(partition, PartitionReader.LATEST).join());
        String place = partition.topic() + " has no record at offset " + offset;
        String of = " of partition " + partition.partition() + ": ";
        if (start == end) {
            return place + of + "the partition is empty, and its next offset is " + end;
        }
        String bounds = "the log has the offsets " + start + " to " + (end - 1);
        boolean isGap = offset >= start && offset < end;
        return place
                + of
                + bounds
                + (isGap
                        ? ", and this one was compacted, marks the end of a transaction, or is of"
                                + " a transaction that is open or was aborted"
                        : "");
    }
}

package io.taffrail.gateway.admin;

import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonStream;
import io.taffrail.gateway.rest.write.Outcomes;
import io.taffrail.gateway.rest.write.RecordSource;
import io.taffrail.gateway.rest.write.RequestKey;
import io.taffrail.gateway.rest.write.RequestSchemas;
import io.taffrail.gateway.rest.write.StreamWriter;
import io.taffrail.gateway.rest.write.WritePipeline;
import io.taffrail.gateway.rest.write.WriteTarget;
import io.taffrail.gateway.transaction.AtomicWriteValidator;
import io.taffrail.kernel.runtime.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses the concatenated JSON objects of a v3 produce request. */
record RecordObjects(
        WritePipeline pipeline, RequestSchemas schemas, RecordReports reports, Clock clock)
        implements StreamWriter.Parser {

    @Override
    public void read(InputStream body, JsonStream.Growth growth, StreamWriter out)
            throws IOException, InterruptedException {
        var objects = new JsonStream(body, pipeline.bodies().bytesMax(), growth);
        byte[] object;
        for (long count = 0; out.isOpen() && (object = next(objects, count)) != null; count++) {
            try {
                RecordBody record = parse(object);
                reports.next(record);
                out.send(List.of(record.record()));
            } catch (RecordBody.Malformed e) {
                out.reject(e.problem());
            }
        }
    }

    /** Writes all objects or none, and returns their reports in the format of a stream. */
    byte[] writeOnce(HttpCall call, RequestKey key, WriteTarget topic, byte[] body)
            throws IOException, InterruptedException {
        List<RecordBody> records = new ArrayList<>();
        ProblemException invalid = readAll(body, records);
        var out = new JsonBytes(256 * records.size());
        try (Outcomes outcomes =
                pipeline.write(
                        call,
                        key,
                        topic,
                        () -> {
                            if (invalid != null) {
                                throw invalid;
                            }
                            return RecordSource.of(
                                    records.stream().map(RecordBody::record).toList());
                        },
                        ProduceAcks.ALL,
                        true)) {
            outcomes.forEach((index, partition, offset, timestampMs, _) -> {
                // A repeated request may no longer match its schemas.
                RecordBody record = invalid == null ? records.get(index) : null;
                reports.fields(out.raw((byte) '{'), record, partition, offset, timestampMs);
                out.raw((byte) '}').ascii(RecordReports.END);
            });
        }
        return out.toByteArray();
    }

    /** Returns the first error, or null. Stops above the limit of an atomic write. */
    private @Nullable ProblemException readAll(byte[] body, List<RecordBody> records)
            throws IOException, InterruptedException {
        var objects =
                new JsonStream(
                        new ByteArrayInputStream(body), pipeline.bodies().bytesMax(), _ -> {});
        try {
            byte[] object;
            while (records.size() <= AtomicWriteValidator.RECORDS_MAX
                    && (object = next(objects, records.size())) != null) {
                records.add(parse(object));
            }
            return null;
        } catch (RecordBody.Malformed e) {
            return new ProblemException(e.problem());
        } catch (ProblemException e) {
            return e;
        }
    }

    private RecordBody parse(byte[] object) throws RecordBody.Malformed {
        return RecordBody.read(object, 0, object.length, clock.nowMs(), schemas);
    }

    /** Returns null at the end of the body. A body without any object is an error. */
    private static byte @Nullable [] next(JsonStream objects, long count)
            throws IOException, InterruptedException {
        try {
            byte[] object = objects.next();
            if (object == null && count == 0) {
                throw new ProblemException(
                        RecordBody.payloadProblem("The request body contains no records."));
            }
            return object;
        } catch (JsonStream.Malformed e) {
            String detail =
                    "Record %d cannot be parsed, and the rest of the request was not read: %s"
                            .formatted(count, e.getMessage());
            throw new ProblemException(
                    e.isTooLong() ? Problem.tooLarge(detail) : Problem.badRequest(detail));
        }
    }
}

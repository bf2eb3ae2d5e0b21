package io.taffrail.gateway.rest.v3;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.json.JsonStream;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.RequestKey;
import io.taffrail.gateway.rest.RequestSchemas;
import io.taffrail.gateway.transaction.Places;
import io.taffrail.kernel.metadata.TopicImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The objects of a stream of version 3 that has an idempotency key. They are written as a whole, so
 * that the body is read to its end before the first answer.
 */
final class KeyedStream {

    private final RecordSender sender;
    private final String clusterId;
    private final TopicImage topic;

    KeyedStream(RecordSender sender, String clusterId, TopicImage topic) {
        this.sender = sender;
        this.clusterId = clusterId;
        this.topic = topic;
    }

    /**
     * @return a report for each object, in the form of the stream
     * @throws ProblemException when one of them is refused, of which nothing is written then
     */
    byte[] send(HttpCall call, RequestKey key, byte[] body)
            throws IOException, InterruptedException {
        List<RecordBody> records;
        try {
            records = read(body);
        } catch (ProblemException invalid) {
            // A retry may have been stored under an earlier schema.
            return reports(
                    List.of(),
                    sender.keyed()
                            .send(
                                    call,
                                    key,
                                    topic,
                                    () -> {
                                        throw invalid;
                                    }));
        }
        List<NewRecord> sent = records.stream().map(RecordBody::record).toList();
        return reports(records, sender.keyed().send(call, key, topic, () -> sent));
    }

    /**
     * @param records empty when their types and sizes are not known any more
     */
    private byte[] reports(List<RecordBody> records, Places places) {
        var reports = new RecordReports(clusterId, topic.name());
        var out = new JsonBytes(256 * places.count());
        for (int i = 0; i < places.count(); i++) {
            out.raw((byte) '{');
            reports.members(
                    out,
                    records.isEmpty() ? null : records.get(i),
                    places.partition(i),
                    places.offset(i),
                    places.timestampMs(i));
            out.raw((byte) '}').ascii(RecordReports.END);
        }
        return out.toByteArray();
    }

    private List<RecordBody> read(byte[] body) throws IOException, InterruptedException {
        var objects =
                new JsonStream(new ByteArrayInputStream(body), sender.bodies().bytesMax(), _ -> {});
        long nowMs = sender.nowMs();
        RequestSchemas schemas = sender.schemas(topic);
        List<RecordBody> records = new ArrayList<>();
        try {
            for (byte[] object = objects.next(); object != null; object = objects.next()) {
                records.add(RecordBody.read(object, 0, object.length, nowMs, schemas));
            }
        } catch (JsonStream.Malformed e) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Record " + records.size() + " cannot be parsed: " + e.getMessage()));
        } catch (RecordBody.Malformed e) {
            throw new ProblemException(e.problem());
        }
        if (records.isEmpty()) {
            throw new ProblemException(
                    RecordSender.payload("The request body contains no records."));
        }
        return records;
    }
}

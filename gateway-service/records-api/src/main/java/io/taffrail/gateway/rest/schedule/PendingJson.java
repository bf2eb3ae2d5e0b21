package io.taffrail.gateway.rest.schedule;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.clusterclient.Read;
import io.taffrail.gateway.clusterclient.TopicPartition;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.gateway.schedule.Entry;
import io.taffrail.gateway.schedule.Loaded;
import io.taffrail.gateway.schedule.ScheduleStatus;
import io.taffrail.gateway.schedule.Schedules;
import io.taffrail.gateway.schema.KnownSchemas;
import io.taffrail.gateway.stream.Encoding;
import io.taffrail.gateway.stream.Framing;
import io.taffrail.gateway.stream.RecordEncoder;
import io.taffrail.kernel.access.QuotaKey;
import io.taffrail.protocol.records.BatchReader;
import io.taffrail.protocol.records.BatchWriter;
import io.taffrail.protocol.records.Compression;
import io.taffrail.protocol.records.CorruptBatchException;
import io.taffrail.protocol.records.ScheduledRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Sends pending records as JSON, in the form in which consumers will receive them. */
final class PendingJson {

    private final HttpCall call;
    private final JsonBytes out = new JsonBytes(1024);
    private final IsoTime time = new IsoTime();
    private final RecordEncoder encoder;
    private boolean isKept;

    /**
     * @throws ProblemException if the request has an unknown format
     */
    PendingJson(HttpCall call, String topic, KnownSchemas schemas) {
        this.call = call;
        var encoding =
                new Encoding(
                        call.dataFormat("key_format"),
                        call.dataFormat("value_format"),
                        Framing.LINE);
        this.encoder = new RecordEncoder(encoding, new TopicPartition(topic, 0), schemas, out);
    }

    /** From now on, the JSON stays in the returned buffer, and the caller sends it. */
    JsonBytes keep() {
        isKept = true;
        return out;
    }

    void send(Schedules.Page page) throws IOException {
        ScheduleStatus status = page.status();
        out.ascii("{\"topic\":").string(status.topic());
        out.ascii(",\"pending\":").number(status.pending());
        out.ascii(",\"overdue\":").number(status.overdue());
        out.ascii(",\"failed\":").number(status.failed());
        optional(",\"problem\":", status.problem());
        out.ascii(",\"records\":[");
        String separator = "";
        for (Loaded record : page.records()) {
            out.ascii(separator);
            append(record);
            flush();
            separator = ",";
        }
        Entry next = page.next();
        optional("],\"next\":", next == null ? null : next.token());
        out.ascii("}\n");
        flush();
    }

    void send(Loaded record) throws IOException {
        append(record);
        out.raw((byte) '\n');
        flush();
    }

    private void optional(String name, @Nullable String text) {
        if (text == null) {
            out.ascii(name).ascii("null");
        } else {
            out.ascii(name).string(text);
        }
    }

    private void append(Loaded loaded) {
        // A Kafka producer's id need not be text.
        Delay.appendResult(
                out.raw((byte) '{'), new String(loaded.id(), UTF_8), loaded.entry().dueMs(), time);
        out.ascii(",\"state\":")
                .string(loaded.entry().state() == Entry.State.WAITING ? "pending" : "failed");
        optional(",\"error\":", loaded.error());
        ScheduledRecord record = loaded.record();
        if (record == null) {
            out.raw((byte) '}');
            return;
        }
        if (record.partition() >= 0) {
            out.ascii(",\"partition\":").number(record.partition());
        }
        var batch = new BatchWriter(Compression.NONE, Integer.MAX_VALUE);
        batch.append(0, record.key(), record.value(), record.headers());
        try (BatchReader reader = Read.newReader()) {
            reader.open(batch.build(), 0);
            reader.next();
            encoder.content(reader);
        } catch (CorruptBatchException e) {
            throw new IllegalStateException("the gateway cannot read its own batch", e);
        }
    }

    private void flush() throws IOException {
        if (isKept) {
            return;
        }
        call.response().setContentType("application/json");
        call.caller().recordUsage(QuotaKey.CONSUMER_BYTE_RATE, out.size());
        call.response().getOutputStream().write(out.array(), 0, out.size());
        out.clear();
    }
}

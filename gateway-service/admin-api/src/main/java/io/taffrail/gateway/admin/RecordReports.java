package io.taffrail.gateway.admin;

import io.taffrail.gateway.admin.RecordBody.DataType;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.rest.write.ReportFormat;
import io.taffrail.gateway.rest.write.ReportWindow;
import io.taffrail.gateway.rest.write.RequestSchemas.Chosen;
import org.jspecify.annotations.Nullable;

/** The v3 delivery report for each record: its position in the log, or an error. */
final class RecordReports implements ReportFormat {

    /** The terminator of each object in a stream, as in Confluent's REST Proxy. */
    static final String END = "\r\n";

    private final byte[] address;
    private final IsoTime time = new IsoTime();
    private final @Nullable Sizes[] inFlight = new @Nullable Sizes[ReportWindow.SLOTS];

    /** Accessed only by the sending thread, which sets it before the record is assigned a slot. */
    private @Nullable Sizes next;

    /** What a report says about the data, which need not stay in memory. */
    private record Sizes(
            @Nullable DataType key, int keyBytes, @Nullable DataType value, int valueBytes) {
        static Sizes of(RecordBody body) {
            byte[] key = body.record().key();
            byte[] value = body.record().value();
            return new Sizes(
                    body.key(),
                    key == null ? 0 : key.length,
                    body.value(),
                    value == null ? 0 : value.length);
        }
    }

    RecordReports(String clusterId, String topic) {
        var fixed = new JsonBytes(128);
        fixed.ascii(",\"cluster_id\":").string(clusterId).ascii(",\"topic_name\":").string(topic);
        this.address = fixed.toByteArray();
    }

    /** Sets the record for the next slot. */
    void next(RecordBody record) {
        next = Sizes.of(record);
    }

    @Override
    public String mediaType() {
        return "application/json";
    }

    @Override
    public boolean isAlwaysOk() {
        return true;
    }

    /** Clients check the code of every object. */
    @Override
    public void omitted(JsonBytes out, long okCount, long failedCount) {
        out.ascii("{\"error_code\":").number(failedCount == 0 ? 200 : 500);
        out.ascii(",\"omitted\":{\"ok\":").number(okCount);
        out.ascii(",\"failed\":").number(failedCount).ascii("}}").ascii(END);
    }

    @Override
    public void expected(int place, NewRecord record) {
        inFlight[place] = next;
    }

    @Override
    public void delivered(JsonBytes out, int place, int partition, long offset, long timestampMs) {
        out.raw((byte) '{');
        fields(out, inFlight[place], partition, offset, timestampMs);
        out.raw((byte) '}').ascii(END);
        inFlight[place] = null;
    }

    /** Writes the report's fields, without braces. */
    void fields(
            JsonBytes out,
            @Nullable RecordBody record,
            int partition,
            long offset,
            long timestampMs) {
        fields(out, record == null ? null : Sizes.of(record), partition, offset, timestampMs);
    }

    private void fields(
            JsonBytes out, @Nullable Sizes record, int partition, long offset, long timestampMs) {
        out.ascii("\"error_code\":200").raw(address);
        out.ascii(",\"partition_id\":").number(partition);
        out.ascii(",\"offset\":").number(offset).ascii(",\"timestamp\":");
        time.write(out, timestampMs);
        if (record != null) {
            data(out, ",\"key\":", record.key(), record.keyBytes());
            data(out, ",\"value\":", record.value(), record.valueBytes());
        }
    }

    private static void data(JsonBytes out, String name, @Nullable DataType type, int bytes) {
        if (type != null) {
            out.ascii(name).ascii("{\"type\":").string(type.name());
            Chosen schema = type.schema();
            if (schema != null) {
                out.ascii(",\"subject\":").string(schema.subject());
                out.ascii(",\"schema_id\":").number(schema.id());
                if (schema.version() != null) {
                    out.ascii(",\"schema_version\":").number(schema.version());
                }
            }
            out.ascii(",\"size\":").number(bytes).raw((byte) '}');
        }
    }

    @Override
    public void rejected(JsonBytes out, Problem problem) {
        out.raw((byte) '{');
        error(out, problem);
        out.raw((byte) '}').ascii(END);
    }

    /**
     * Writes the HTTP status as the code, and the more specific code in the message, as Confluent's
     * REST Proxy does.
     */
    static void error(JsonBytes out, Problem problem) {
        int code =
                switch (problem.errorCode()) {
                    // A record that can never be written has its own error code.
                    case 422 -> RecordBody.PAYLOAD;
                    case Problem.UNKNOWN_TOPIC -> Problem.UNKNOWN_TOPIC_PARTITION;
                    default -> problem.errorCode();
                };
        out.ascii("\"error_code\":").number(problem.status()).ascii(",\"message\":");
        out.string(
                code == problem.status()
                        ? problem.detail()
                        : "Error: " + code + " : " + problem.detail());
    }

    @Override
    public void ended(JsonBytes out, long okCount, long failedCount, @Nullable Problem problem) {
        if (problem != null) {
            rejected(out, problem);
        }
    }
}

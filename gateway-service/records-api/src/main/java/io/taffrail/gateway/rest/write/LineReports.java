package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.json.IsoTime;
import io.taffrail.gateway.json.JsonBytes;
import org.jspecify.annotations.Nullable;

/** The reports of an NDJSON stream: one line per input line, and a final summary. */
final class LineReports implements ReportFormat {

    private final IsoTime time = new IsoTime();

    @Override
    public String mediaType() {
        return "application/x-ndjson";
    }

    @Override
    public void delivered(JsonBytes out, int slot, int partition, long offset, long timestampMs) {
        out.raw((byte) '{');
        RecordPosition.append(out, partition, offset, timestampMs, time);
        out.ascii("}\n");
    }

    @Override
    public void rejected(JsonBytes out, Problem problem) {
        out.ascii("{\"error\":");
        problem.appendError(out);
        out.ascii("}\n");
    }

    @Override
    public void ended(JsonBytes out, long okCount, long failedCount, @Nullable Problem problem) {
        if (problem != null) {
            rejected(out, problem);
        }
        out.ascii("{\"summary\":{\"ok\":").number(okCount);
        out.ascii(",\"failed\":").number(failedCount).ascii("}}\n");
    }
}

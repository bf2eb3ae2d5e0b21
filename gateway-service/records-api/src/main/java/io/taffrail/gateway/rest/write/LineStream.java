package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonStream;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.kernel.runtime.Clock;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Parses NDJSON of unknown length as it arrives. */
record LineStream(NdjsonLines lines, RequestDelays delays, int lineBytesMax, Clock clock)
        implements StreamWriter.Parser {

    /** The buffer of a stream that waits for its client. */
    private static final int IDLE_BYTES = 8 * 1024;

    private static final int READ_BYTES = 64 * 1024;

    @Override
    public void read(InputStream body, JsonStream.Growth growth, StreamWriter out)
            throws IOException, InterruptedException {
        byte[] buffer = new byte[IDLE_BYTES];
        int filled = 0;
        for (int n = body.read(buffer, filled, buffer.length - filled);
                n >= 0 && out.isOpen();
                n = body.read(buffer, filled, buffer.length - filled)) {
            filled += n;
            boolean wasFull = filled == buffer.length;
            int end = lines.endOfCompleteRecords(buffer, filled);
            if (end > 0) {
                send(buffer, end, out);
                System.arraycopy(buffer, end, buffer, 0, filled - end);
                filled -= end;
            }
            if (filled == buffer.length) {
                if (filled >= lineBytesMax) {
                    throw new ProblemException(
                            Problem.tooLarge(
                                    "a line is longer than " + lineBytesMax + " bytes: split it"));
                }
                int longer = Math.min(lineBytesMax, 2 * buffer.length);
                growth.resize(longer);
                buffer = Arrays.copyOf(buffer, longer);
            } else if (wasFull && buffer.length < READ_BYTES) {
                buffer = Arrays.copyOf(buffer, READ_BYTES);
            } else if (filled < IDLE_BYTES
                    && (buffer.length > READ_BYTES
                            || (buffer.length > IDLE_BYTES && n < IDLE_BYTES / 2))) {
                buffer = Arrays.copyOf(buffer, IDLE_BYTES);
                growth.resize(IDLE_BYTES);
            }
        }
        send(buffer, filled, out);
    }

    private void send(byte[] buffer, int end, StreamWriter out) throws InterruptedException {
        int from = 0;
        while (from < end && out.isOpen()) {
            List<NewRecord> records = new ArrayList<>();
            long nowMs = clock.nowMs();
            from = lines.read(buffer, from, end, nowMs, records, RecordSource.PORTION_RECORDS);
            records.replaceAll(record -> delays.apply(record, nowMs));
            out.send(records);
            Problem problem = lines.takeProblem();
            if (problem != null) {
                out.reject(problem);
            }
        }
    }
}

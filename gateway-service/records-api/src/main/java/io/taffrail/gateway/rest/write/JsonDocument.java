package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.text.JsonScanner;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;

/** The records of a body that is one JSON value, which may span lines. */
final class JsonDocument {

    /** How much of a body {@link #startsIn} reads at most. */
    static final int START_BYTES = 8 * 1024;

    private JsonDocument() {}

    /**
     * Whether record objects are one document and not one per line: the text starts with an array,
     * or its first line leaves an object open. Reads no more than the first line.
     */
    static boolean startsIn(InputStream text) throws IOException {
        int depth = 0;
        boolean isInString = false;
        boolean isEscaped = false;
        for (int i = 0; i < START_BYTES; i++) {
            int next = text.read();
            if (next < 0 || next == '\n' || next == '\r') {
                if (depth > 0 || next < 0) {
                    return depth > 0 && !isInString;
                }
            } else if (isInString) {
                isInString = isEscaped || next != '"';
                isEscaped = !isEscaped && next == '\\';
            } else if (depth == 0 && next > ' ' && next != '{') {
                return next == '[';
            } else if (next == '}' && depth == 1) {
                return false;
            } else {
                isInString = next == '"';
                depth += next == '{' ? 1 : next == '}' ? -1 : 0;
            }
        }
        return false;
    }

    /** For {@code mode=array}: each element is a value. */
    static RecordSource values(byte[] body, ProduceRequest request, long nowMs) {
        if (!isArray(body)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "mode=array requires a JSON array: enclose the values in [ and ], or omit mode to store the body as one record"));
        }
        return new ArrayRecords(
                new JsonArray(body, 0, body.length),
                (at, index) ->
                        KeySource.naming(
                                "element",
                                index,
                                () ->
                                        request.jsonRecord(
                                                Arrays.copyOfRange(body, at.start(), at.end()),
                                                nowMs)));
    }

    /** For {@code mode=record}: a record object, or an array of them. */
    static RecordSource envelopes(byte[] body, long nowMs) {
        if (!isArray(body)) {
            return RecordSource.of(List.of(envelope(body, 0, body.length, nowMs, "")));
        }
        return new ArrayRecords(
                new JsonArray(body, 0, body.length),
                (at, index) ->
                        envelope(body, at.start(), at.end(), nowMs, "element " + index + ": "));
    }

    private static NewRecord envelope(byte[] body, int from, int to, long nowMs, String where) {
        try {
            return RecordEnvelope.parse(body, from, to, nowMs);
        } catch (RecordEnvelope.Malformed e) {
            throw new ProblemException(Problem.badRequest(where + e.getMessage()));
        }
    }

    /**
     * @throws ProblemException if the body is not JSON
     */
    private static boolean isArray(byte[] body) {
        JsonFault fault = JsonFault.of(body, 0, body.length);
        if (fault != null) {
            throw new ProblemException(Problem.badRequest("invalid JSON at " + fault));
        }
        return body[JsonScanner.skipSpace(body, 0, body.length)] == '[';
    }
}

package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonScanner;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Cuts a text into records: a line is a value with the key and the headers of its request, or with
 * {@code mode=record} an envelope. A line ends with a line feed, a carriage return or both, and one
 * of nothing but spaces is none. In a JSON text sequence (RFC 7464) a record separator begins each
 * text, and line feeds are only space.
 *
 * <p>Counts the lines of one request, so it is made for one.
 */
final class NdjsonLines {

    static final String SEQUENCE = "application/json-seq";
    private static final byte SEPARATOR = 0x1e;

    private final boolean isEnvelope;
    private final boolean isSequence;
    private final ProduceRequest request;
    private int line;
    private boolean isAfterReturn;
    private @Nullable Problem problem;

    private NdjsonLines(boolean isEnvelope, boolean isSequence, ProduceRequest request) {
        this.isEnvelope = isEnvelope;
        this.isSequence = isSequence;
        this.request = request;
    }

    static NdjsonLines of(HttpCall call) {
        return new NdjsonLines(
                hasEnvelopes(call), call.mediaType().equals(SEQUENCE), ProduceRequest.of(call));
    }

    /**
     * Whether the request has {@code mode=record}, whatever its content type.
     *
     * @throws ProblemException if the mode is unknown, or other options cannot apply to it
     */
    static boolean hasEnvelopes(HttpCall call) {
        String mode = call.query("mode", "value");
        if (mode.equals("value") || CsvRows.isRequested(call)) {
            return false;
        }
        if (!mode.equals("record")) {
            throw new ProblemException(
                    Problem.badRequest("unknown mode=" + mode + ": use value, record or csv"));
        }
        if (EventRequest.isEvent(call) || EventRequest.isBatch(call)) {
            throw new ProblemException(
                    Problem.badRequest("mode=record does not apply to CloudEvents: omit it"));
        }
        DataFormat keyFormat = call.dataFormat("key_format");
        String option =
                keyFormat == DataFormat.BASE64 || keyFormat.isNumber()
                        ? "key_format"
                        : ProduceRequest.of(call).anyOption();
        if (option != null) {
            throw new ProblemException(
                    Problem.badRequest(
                            "with mode=record the request cannot set the %s: use the field \"%1$s\" of each record"
                                    .formatted(option)));
        }
        return true;
    }

    /** Up to where the bytes have whole records, while more may come. */
    int wholeUntil(byte[] bytes, int to) {
        int at = to;
        while (at > 0 && !(isSequence ? bytes[at - 1] == SEPARATOR : isLineEnd(bytes[at - 1]))) {
            at--;
        }
        if (!isSequence) {
            return at;
        }
        if (at == 0) {
            // A text without a separator is not a sequence, and is refused at once.
            return JsonScanner.skipSpace(bytes, 0, to) == to ? 0 : to;
        }
        // A complete text need not wait for the next one.
        boolean isWhole = bytes[to - 1] == '\n' && JsonScanner.isJson(bytes, at, to);
        return isWhole ? to : at - 1;
    }

    /** Whether a text can be cut at that position without cutting a record. */
    boolean mayCutAt(HeldBytes text, long at) {
        return isSequence ? text.at(at) == SEPARATOR : isLineEnd(text.at(at - 1));
    }

    /**
     * Reads records up to the first that cannot be read, which {@link #takeProblem} then tells.
     *
     * @param recordsMax after how many to stop
     * @return the position behind what was read
     */
    int read(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records, int recordsMax) {
        int start = from;
        while (start < to && problem == null && records.size() < recordsMax) {
            start =
                    isSequence
                            ? text(bytes, start, to, nowMs, records)
                            : line(bytes, start, to, nowMs, records);
        }
        return start;
    }

    /** The error of the record before the position that was returned last, or null. */
    @Nullable Problem takeProblem() {
        Problem taken = problem;
        problem = null;
        return taken;
    }

    private int line(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records) {
        // The line feed may come later than the carriage return that it belongs to.
        int start = isAfterReturn && bytes[from] == '\n' ? from + 1 : from;
        int end = start;
        while (end < to && !isLineEnd(bytes[end])) {
            end++;
        }
        if (start == to) {
            isAfterReturn = false;
            return to;
        }
        if (JsonScanner.skipSpace(bytes, start, end) < end) {
            add(bytes, start, end, nowMs, records);
        }
        line++;
        isAfterReturn = end < to && bytes[end] == '\r';
        return Math.min(to, end + 1);
    }

    private int text(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records) {
        int start = bytes[from] == SEPARATOR ? from + 1 : from;
        int end = start;
        while (end < to && bytes[end] != SEPARATOR) {
            end++;
        }
        int textStart = JsonScanner.skipSpace(bytes, start, end);
        int textEnd = end;
        while (textEnd > textStart && JsonScanner.skipSpace(bytes, textEnd - 1, end) == end) {
            textEnd--;
        }
        line += lineFeeds(bytes, start, textStart);
        if (textStart < end) {
            JsonFault fault = JsonFault.of(bytes, textStart, textEnd);
            if (start == from) {
                problem =
                        Problem.badRequest(
                                "line "
                                        + (line + 1)
                                        + ": the text does not start with a record separator (0x1E), as "
                                        + SEQUENCE
                                        + " requires: send lines as application/x-ndjson");
            } else if (fault != null) {
                problem = Problem.badRequest("invalid JSON at " + fault.behind(line, 0));
            } else {
                add(bytes, textStart, textEnd, nowMs, records);
            }
        }
        line += lineFeeds(bytes, textStart, end);
        return end;
    }

    private void add(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records) {
        if (isEnvelope) {
            try {
                records.add(RecordEnvelope.parse(bytes, from, to, nowMs));
            } catch (RecordEnvelope.Malformed e) {
                problem = Problem.badRequest(e.inText(line));
            }
            return;
        }
        // Any text may be a line, such as a line of a log; a line that begins like JSON must be
        // JSON.
        boolean isJson = beginsAsJson(bytes, from, to);
        JsonFault fault =
                isJson ? JsonFault.of(bytes, from, to) : JsonFault.ofText(bytes, from, to);
        if (fault != null) {
            String hint = fault.isUnclosed() ? ": each line must be a complete value" : "";
            problem =
                    Problem.badRequest(
                            (isJson ? "invalid JSON at " : "invalid text at ")
                                    + fault.behind(line, 0)
                                    + hint);
            return;
        }
        records.add(request.jsonRecord(Arrays.copyOfRange(bytes, from, to), nowMs));
    }

    /**
     * An object, or an array of objects, arrays or strings; a log's line may be {@code [INFO] x}.
     */
    private static boolean beginsAsJson(byte[] bytes, int from, int to) {
        int first = JsonScanner.skipSpace(bytes, from, to);
        if (bytes[first] != '[') {
            return bytes[first] == '{';
        }
        int second = JsonScanner.skipSpace(bytes, first + 1, to);
        return second == to || bytes[second] == '{' || bytes[second] == '[' || bytes[second] == '"';
    }

    private static boolean isLineEnd(byte b) {
        return b == '\n' || b == '\r';
    }

    private static int lineFeeds(byte[] bytes, int from, int to) {
        int count = 0;
        for (int i = from; i < to; i++) {
            count += bytes[i] == '\n' ? 1 : 0;
        }
        return count;
    }
}

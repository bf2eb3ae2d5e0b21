package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.produce.RecordEnvelope;
import io.taffrail.text.JsonScanner;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Splits text into records. Each line is a value with the key and headers of the request, or an
 * envelope with {@code mode=record}. A line ends with LF, CR or CRLF, and blank lines are skipped.
 * In a JSON text sequence (RFC 7464), each text starts with a record separator, and line feeds are
 * whitespace.
 *
 * <p>If the first line other than a comment is an object, every line must be JSON. Otherwise only
 * those that start like JSON must. With {@code mode=text}, none is checked.
 *
 * <p>An instance counts lines, so it serves one request.
 */
final class NdjsonLines {

    static final String SEQUENCE = "application/json-seq";
    private static final byte SEPARATOR = 0x1e;

    /** Comments that are longer in total are text, so that an upload holds back no more. */
    private static final int COMMENT_BYTES_MAX = 4_096;

    private static final String AS_TEXT = ". To store each line as text, add mode=text";

    private enum Content {
        UNKNOWN,
        OBJECTS,
        MIXED,
        TEXT
    }

    private final boolean isEnvelope;
    private final boolean isSequence;
    private final ProduceRequest request;
    private Content content;
    private int line;
    private boolean isAfterReturn;
    private @Nullable Problem problem;

    private NdjsonLines(
            boolean isEnvelope, boolean isSequence, boolean isText, ProduceRequest request) {
        this.content =
                isText ? Content.TEXT : isEnvelope || isSequence ? Content.MIXED : Content.UNKNOWN;
        this.isEnvelope = isEnvelope;
        this.isSequence = isSequence;
        this.request = request;
    }

    static NdjsonLines of(HttpCall call) {
        return new NdjsonLines(
                hasEnvelopes(call),
                call.mediaType().equals(SEQUENCE) && !isText(call),
                isText(call),
                ProduceRequest.of(call));
    }

    /**
     * Whether the request has {@code mode=record}, regardless of its content type.
     *
     * @throws ProblemException if the mode is unknown, or conflicts with other options
     */
    static boolean hasEnvelopes(HttpCall call) {
        String mode = call.query("mode", "value");
        if (mode.equals("value") || CsvRows.isRequested(call)) {
            return false;
        }
        if (!mode.equals("record") && !isArray(call) && !isText(call)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "unknown mode=" + mode + ": use value, text, record, array or csv"));
        }
        if (EventRequest.isEvent(call) || EventRequest.isBatch(call)) {
            throw new ProblemException(
                    Problem.badRequest("mode=" + mode + " does not apply to CloudEvents: omit it"));
        }
        if (isArray(call) || isText(call)) {
            return false;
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

    static boolean isText(HttpCall call) {
        return "text".equals(call.query("mode"));
    }

    static boolean isArray(HttpCall call) {
        return "array".equals(call.query("mode"));
    }

    /** The end of the last complete record, given that more bytes may follow. */
    int endOfCompleteRecords(byte[] bytes, int to) {
        int at = to;
        while (at > 0 && !(isSequence ? bytes[at - 1] == SEPARATOR : isLineEnd(bytes[at - 1]))) {
            at--;
        }
        if (!isSequence) {
            // A comment waits for the line that shows whether it is a record.
            boolean isHeld =
                    content == Content.UNKNOWN && contentOf(bytes, 0, at) == Content.UNKNOWN;
            return isHeld ? 0 : at;
        }
        if (at == 0) {
            // A text without a separator is not a sequence, and is rejected immediately.
            return JsonScanner.skipSpace(bytes, 0, to) == to ? 0 : to;
        }
        // A complete text need not wait for the next one.
        boolean isWhole = bytes[to - 1] == '\n' && JsonScanner.isJson(bytes, at, to);
        return isWhole ? to : at - 1;
    }

    /** Whether the position is a record boundary. */
    boolean isRecordBoundary(HeldBytes text, long at) {
        return isSequence ? text.at(at) == SEPARATOR : isLineEnd(text.at(at - 1));
    }

    /**
     * Reads records until one is invalid. {@link #takeProblem} then returns its error.
     *
     * @param recordsMax the maximum number of records
     * @return the position after the bytes that were read
     */
    int read(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records, int recordsMax) {
        if (content == Content.UNKNOWN) {
            content = contentOf(bytes, from, to);
        }
        int start = from;
        while (start < to && problem == null && records.size() < recordsMax) {
            start =
                    isSequence
                            ? text(bytes, start, to, nowMs, records)
                            : line(bytes, start, to, nowMs, records);
        }
        return start;
    }

    /** The error of the record before the last returned position, or null. */
    @Nullable Problem takeProblem() {
        Problem taken = problem;
        problem = null;
        return taken;
    }

    private int line(byte[] bytes, int from, int to, long nowMs, List<NewRecord> records) {
        // The line feed of a CRLF may arrive in a later read.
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
                problem = Problem.badRequest("invalid JSON at " + fault.offsetBy(line, 0));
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
        boolean isJson =
                content == Content.OBJECTS
                        || (content != Content.TEXT && beginsAsJson(bytes, from, to));
        JsonFault fault =
                isJson ? JsonFault.of(bytes, from, to) : JsonFault.ofText(bytes, from, to);
        if (fault != null) {
            String hint = fault.isUnclosed() ? ": each line must be a complete value" : "";
            problem =
                    Problem.badRequest(
                            isJson
                                    ? "invalid JSON at " + fault.offsetBy(line, 0) + hint + AS_TEXT
                                    : "invalid text at " + fault.offsetBy(line, 0));
            return;
        }
        try {
            byte[] value = Arrays.copyOfRange(bytes, from, to);
            records.add(
                    content == Content.TEXT
                            ? request.record(value, nowMs).withTextScalar()
                            : request.jsonRecord(value, nowMs));
        } catch (ProblemException withoutKey) {
            problem =
                    Problem.badRequest("line " + (line + 1) + ": " + withoutKey.problem().detail());
        }
    }

    /** What the first line that is neither a comment nor a Markdown fence shows. */
    private static Content contentOf(byte[] bytes, int from, int to) {
        int at = JsonScanner.skipSpace(bytes, from, to);
        while (at < to && at - from < COMMENT_BYTES_MAX && isComment(bytes, at, to)) {
            while (at < to && !isLineEnd(bytes[at])) {
                at++;
            }
            at = JsonScanner.skipSpace(bytes, at, to);
        }
        if (at == to) {
            return at - from < COMMENT_BYTES_MAX ? Content.UNKNOWN : Content.MIXED;
        }
        int next = JsonScanner.skipSpace(bytes, at + 1, to);
        return bytes[at] == '{' && next < to && (bytes[next] == '"' || bytes[next] == '}')
                ? Content.OBJECTS
                : Content.MIXED;
    }

    private static boolean isComment(byte[] bytes, int at, int to) {
        return bytes[at] == '#'
                || ((bytes[at] == '/' || bytes[at] == '`')
                        && at + 1 < to
                        && bytes[at + 1] == bytes[at]);
    }

    /**
     * Matches an object, or an array of objects, arrays or strings. A log line may be {@code [INFO]
     * x}.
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

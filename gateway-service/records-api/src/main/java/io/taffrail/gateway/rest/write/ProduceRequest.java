package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.filter.HeaderNames;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.DataFormat;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.gateway.json.Timestamps;
import io.taffrail.gateway.produce.NewRecord;
import io.taffrail.gateway.schema.DataOrigin;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.text.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The options of a produce request: key, partition, timestamp and headers. They are given as HTTP
 * headers or query parameters.
 *
 * @param keyInValue finds each record's key, if the request has no key for all
 */
public record ProduceRequest(
        byte @Nullable [] key,
        int partition,
        @Nullable Long timestampMs,
        List<RecordHeader> headers,
        @Nullable KeySource keyInValue) {

    private static final String HEADER_PREFIX = "kafka-header-";

    public static ProduceRequest of(HttpCall call) {
        byte[] key = key(call);
        KeySource source = KeySource.of(call);
        if (key == null && source != null && source.source().isHeader()) {
            key = source.keyOf(null);
        }
        return new ProduceRequest(
                key, partition(call), timestamp(call), headers(call), key == null ? source : null);
    }

    /** A copy with another key, unless that is null, and other headers. */
    ProduceRequest with(byte @Nullable [] otherKey, List<RecordHeader> otherHeaders) {
        return otherKey == null
                ? new ProduceRequest(key, partition, timestampMs, otherHeaders, keyInValue)
                : new ProduceRequest(otherKey, partition, timestampMs, otherHeaders, null);
    }

    private byte @Nullable [] keyOf(byte @Nullable [] value) {
        return keyInValue == null ? key : keyInValue.keyOf(value);
    }

    /** The name of an option that is set, or null. */
    @Nullable String anyOption() {
        if (key != null || keyInValue != null) {
            return "key";
        }
        if (partition != NewRecord.ANY_PARTITION) {
            return "partition";
        }
        if (timestampMs != null) {
            return "timestamp";
        }
        return headers.isEmpty() ? null : "headers";
    }

    /** Creates a record with the value and these options. */
    public NewRecord record(byte @Nullable [] value, long nowMs) {
        return new NewRecord(
                keyOf(value), value, headers, partition, timestampMs == null ? nowMs : timestampMs);
    }

    /** Creates a record with a value that the request declares to be JSON. */
    NewRecord jsonRecord(byte[] value, long nowMs) {
        return new NewRecord(
                keyOf(value),
                value,
                headers,
                partition,
                timestampMs == null ? nowMs : timestampMs,
                DataOrigin.UNSTATED,
                DataOrigin.JSON,
                null);
    }

    /** Marks the record's value as JSON or text if the request declares such a media type. */
    public static NewRecord typed(HttpCall call, NewRecord record) {
        return declaresJson(call) ? record.withJsonValue() : plainText(call, record);
    }

    static NewRecord plainText(HttpCall call, NewRecord record) {
        String type = call.mediaType();
        return type.startsWith("text/") && !type.equals("text/json")
                ? record.withTextScalar()
                : record;
    }

    private static boolean declaresJson(HttpCall call) {
        String type = call.mediaType();
        return type.equals("application/json") || type.endsWith("+json");
    }

    static ProduceAcks acks(HttpCall call) {
        String text = call.query("acks");
        if (text == null) {
            return ProduceAcks.ALL;
        }
        ProduceAcks acks = ProduceAcks.parse(text);
        if (acks == null) {
            throw new ProblemException(
                    Problem.badRequest("unknown acks=" + text + ": use all, 1 or 0"));
        }
        return acks;
    }

    /**
     * A request with an idempotency key is never asynchronous, because its response must be
     * repeatable.
     */
    static boolean isAsync(HttpCall call) {
        boolean isWanted = call.flag("async") || call.preference("respond-async") != null;
        return isWanted && !RequestKey.isIn(call);
    }

    private static byte @Nullable [] key(HttpCall call) {
        String base64 = call.header("Kafka-Key-Base64");
        if (base64 != null) {
            return base64Key("Kafka-Key-Base64", base64);
        }
        String header = call.header("Kafka-Key");
        String text = header == null ? call.query("key") : header;
        if (text == null) {
            return null;
        }
        byte[] bytes =
                header == null ? text.getBytes(StandardCharsets.UTF_8) : utf8OfHeader(header);
        if (!Utf8.isValid(bytes, 0, bytes.length)) {
            throw new ProblemException(
                    Problem.badRequest(
                            "Kafka-Key is not UTF-8, but probably Latin-1, as Python and Node.js send it: use the parameter key with percent-encoding, or Kafka-Key-Base64"));
        }
        return inKeyFormat(call, bytes);
    }

    /** The key that the text stands for in the request's {@code key_format}. */
    static byte[] inKeyFormat(HttpCall call, byte[] text) {
        DataFormat format = call.dataFormat("key_format");
        if (format == DataFormat.BASE64) {
            // Query decoding turns an unencoded + into a space.
            return base64Key("the key", new String(text, StandardCharsets.UTF_8).replace(' ', '+'));
        }
        return format.isNumber()
                ? numericKey(new String(text, StandardCharsets.UTF_8), format)
                : text;
    }

    static byte[] base64Key(String source, String text) {
        byte[] key = LenientBase64.decode(text);
        if (key == null) {
            throw new ProblemException(Problem.badRequest(source + " is not base64: " + text));
        }
        return key;
    }

    public static byte[] numericKey(String text, DataFormat format) {
        byte[] key = format.serialize(text);
        if (key == null) {
            throw new ProblemException(Problem.badRequest("the key " + format.notANumber(text)));
        }
        return key;
    }

    private static int partition(HttpCall call) {
        String text = call.header("Kafka-Partition");
        if (text == null) {
            text = call.query("partition");
        }
        if (text == null) {
            return NewRecord.ANY_PARTITION;
        }
        try {
            int partition = Integer.parseInt(text.strip());
            if (partition >= 0) {
                return partition;
            }
        } catch (NumberFormatException e) {
            // Reported below.
        }
        throw new ProblemException(
                Problem.badRequest("partition " + text + " is not a non-negative integer"));
    }

    private static @Nullable Long timestamp(HttpCall call) {
        String text = call.header("Kafka-Timestamp");
        if (text == null) {
            text = call.query("timestamp");
        }
        if (text == null) {
            return null;
        }
        if (Timestamps.secondsViolation(text.strip()) instanceof String violation) {
            throw new ProblemException(Problem.badRequest(violation));
        }
        Long timestampMs = Timestamps.parse(text.strip());
        if (timestampMs == null || timestampMs < 0) {
            throw new ProblemException(
                    Problem.badRequest(
                            "timestamp "
                                    + text
                                    + " is not a valid time: use ms since the epoch, or a time such as 2026-11-20T10:00:00Z"));
        }
        return timestampMs;
    }

    private static List<RecordHeader> headers(HttpCall call) {
        List<RecordHeader> headers = List.of();
        var names = call.request().getHeaderNames();
        while (names.hasMoreElements()) {
            String name = names.nextElement();
            boolean isRecordHeader =
                    name.length() > HEADER_PREFIX.length()
                            && name.toLowerCase(Locale.ROOT).startsWith(HEADER_PREFIX);
            if (isRecordHeader) {
                headers = headers.isEmpty() ? new ArrayList<>() : headers;
                var values = call.request().getHeaders(name);
                while (values.hasMoreElements()) {
                    headers.add(
                            new RecordHeader(
                                    name.substring(HEADER_PREFIX.length()),
                                    utf8OfHeader(values.nextElement())));
                }
            }
        }
        List<String> kept = keptHeaders(call);
        if (!kept.isEmpty()) {
            headers = new ArrayList<>(headers);
            RequestHeaders.keep(call, kept, headers);
        }
        return headers;
    }

    private static List<String> keptHeaders(HttpCall call) {
        boolean keepsType = call.flag("keep_content_type");
        if (call.query("keep_headers") == null) {
            return keepsType ? List.of("content-type") : List.of();
        }
        List<String> names = new ArrayList<>(call.queryAll("keep_headers"));
        if (keepsType) {
            names.addFirst("content-type");
        }
        names.removeIf(String::isBlank);
        try {
            return HeaderNames.list("keep_headers", String.join(",", names));
        } catch (IllegalArgumentException e) {
            throw new ProblemException(Problem.badRequest(String.valueOf(e.getMessage())));
        }
    }

    /**
     * Restores the header's bytes, which the container decodes as Latin-1 but are usually UTF-8.
     */
    private static byte[] utf8OfHeader(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    public static boolean isTombstone(HttpCall call) {
        String value = call.header("Kafka-Tombstone");
        if (value != null && !value.equalsIgnoreCase("true") && !value.equalsIgnoreCase("false")) {
            throw new ProblemException(
                    Problem.badRequest("invalid Kafka-Tombstone " + value + ": use true or false"));
        }
        return "true".equalsIgnoreCase(value);
    }
}

package io.taffrail.gateway.cloudevents;

import io.taffrail.gateway.json.JsonArray;
import io.taffrail.gateway.json.JsonFault;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An event in structured mode: one JSON document with attributes and data (JSON format 1.0.2). It
 * is validated, and then stored exactly as it was sent.
 */
public final class StructuredEvent {

    public static final String MEDIA_TYPE = "application/cloudevents+json";
    public static final String BATCH_MEDIA_TYPE = "application/cloudevents-batch+json";

    private StructuredEvent() {}

    public static ReceivedEvent read(byte[] body, String contentType) throws BadEvent {
        return read(body, 0, body.length, contentType);
    }

    /** Converts the event to binary mode, in which the value is only the data. */
    public static ReceivedEvent dataOf(ReceivedEvent event) {
        byte @Nullable [] data = null;
        byte[] document = event.value();
        if (document != null) {
            var fields = new JsonObject(document, 0, document.length);
            while (fields.next()) {
                if (fields.name().equals("data") && !fields.isNull()) {
                    String type = event.attributes().get(Attributes.DATA_CONTENT_TYPE);
                    boolean isText = fields.isString() && type != null && !EventData.isJson(type);
                    data = isText ? fields.text().getBytes(StandardCharsets.UTF_8) : fields.raw();
                } else if (fields.name().equals("data_base64")) {
                    data = LenientBase64.decode(fields.text());
                }
            }
        }
        return BinaryEvent.of(event.attributes(), data);
    }

    /** Whether a stored value, which any client may have written, is a valid event. */
    static boolean isEvent(byte[] value) {
        try {
            return JsonObject.isObject(value, 0, value.length)
                    && !attributes(new JsonObject(value, 0, value.length)).isEmpty();
        } catch (BadEvent e) {
            return false;
        }
    }

    /** The elements of a batch, which may be empty. */
    public static JsonArray batch(byte[] body) throws BadEvent {
        int start = JsonScanner.skipSpace(body, 0, body.length);
        boolean isArray =
                start < body.length
                        && body[start] == '['
                        && JsonScanner.isJson(body, start, body.length);
        if (!isArray) {
            throw invalid("a batch must be a JSON array of events", body, 0, body.length);
        }
        return new JsonArray(body, start, body.length);
    }

    /**
     * Reads one element of a batch.
     *
     * @param index its zero-based index
     */
    public static ReceivedEvent read(byte[] body, int from, int to, int index) throws BadEvent {
        try {
            // The Kafka binding stores single events, so each gets the media type of a single
            // event.
            return read(body, from, to, MEDIA_TYPE + "; charset=UTF-8");
        } catch (BadEvent e) {
            throw e.ofEvent(index);
        }
    }

    private static ReceivedEvent read(byte[] bytes, int from, int to, String contentType)
            throws BadEvent {
        if (!JsonObject.isObject(bytes, from, to)) {
            throw invalid("an event must be a JSON object", bytes, from, to);
        }
        Map<String, String> attributes = attributes(new JsonObject(bytes, from, to));
        return new ReceivedEvent(
                attributes,
                Arrays.copyOfRange(bytes, from, to),
                List.of(ReceivedEvent.header(BinaryEvent.CONTENT_TYPE, contentType)));
    }

    /**
     * An error with the position of the invalid JSON, or with the given message if the JSON is
     * valid.
     */
    private static BadEvent invalid(String otherKind, byte[] bytes, int from, int to) {
        JsonFault fault = JsonFault.of(bytes, from, to);
        return new BadEvent(fault == null ? otherKind : "invalid JSON at " + fault);
    }

    private static Map<String, String> attributes(JsonObject fields) throws BadEvent {
        var attributes = new Attributes();
        String data = null;
        while (fields.next()) {
            boolean isData = fields.name().equals("data") || fields.name().equals("data_base64");
            if (isData) {
                if (data != null) {
                    throw new BadEvent(
                            fields.name()
                                    + " and "
                                    + data
                                    + " are mutually exclusive: omit one of them");
                }
                data = fields.name();
                requireBase64(fields);
            } else if (!fields.isNull()) {
                // Null means that the attribute is absent (section 2.2).
                attributes.put(fields.name(), value(fields));
            }
        }
        return attributes.complete();
    }

    private static void requireBase64(JsonObject field) throws BadEvent {
        boolean isBase64 = field.name().equals("data_base64");
        if (isBase64 && (!field.isString() || LenientBase64.decode(field.text()) == null)) {
            throw new BadEvent("data_base64 is not a base64 string");
        }
    }

    /** An attribute's canonical text. Only strings, booleans and 32-bit integers have one. */
    private static String value(JsonObject field) throws BadEvent {
        String text = field.text();
        boolean isCore =
                switch (field.name()) {
                    case "specversion",
                            "id",
                            "source",
                            "type",
                            "subject",
                            "time",
                            "dataschema",
                            Attributes.DATA_CONTENT_TYPE ->
                            true;
                    default -> false;
                };
        boolean isPlain = text.equals("true") || text.equals("false") || isInteger(text);
        if (field.isString() || (isPlain && !isCore)) {
            return text;
        }
        throw new BadEvent(
                field.name()
                        + " is "
                        + text
                        + (isCore
                                ? ": use a string"
                                : ": an extension must be a string, a boolean or a 32-bit integer"));
    }

    private static boolean isInteger(String text) {
        try {
            return Integer.toString(Integer.parseInt(text)).equals(text);
        } catch (NumberFormatException e) {
            return false;
        }
    }
}

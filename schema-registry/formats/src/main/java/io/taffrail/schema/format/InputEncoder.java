package io.taffrail.schema.format;

import io.taffrail.schema.format.RecordCodec.Strings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;

/** Encodes records from user input: JSON, or a string without its quotes. Immutable. */
public final class InputEncoder {

    /** The notation that the sender has declared for a key or value. */
    public enum Notation {
        /** Not declared: it is JSON, or unquoted text. */
        UNSTATED,
        /** It is the content of a JSON string. */
        STRING,
        /** It is JSON, so a number or a boolean is never read as text. */
        JSON
    }

    /** The Avro and JSON Schema texts of a schema that accepts any string. */
    private static final Set<String> STRING_SCHEMAS = Set.of("\"string\"", "{\"type\":\"string\"}");

    private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);

    /** The extra bytes of an escaped character. */
    private static final int ESCAPE_BYTES = 5;

    private static final byte[] BYTE_ORDER_MARK = {(byte) 0xef, (byte) 0xbb, (byte) 0xbf};

    private final RecordCodec codec;
    private final Strings strings;
    private final boolean isStringSchema;

    public InputEncoder(ParsedSchema schema) {
        this.codec = schema.codec();
        this.strings = codec.strings();
        this.isStringSchema = STRING_SCHEMAS.contains(schema.text());
    }

    /**
     * @param reservedBytes the number of bytes to leave free at the start of the result, for an id
     */
    public byte[] encode(byte[] given, int reservedBytes) throws SchemaViolation {
        return encode(given, Notation.UNSTATED, reservedBytes);
    }

    public byte[] encode(byte[] given, Notation notation, int reservedBytes)
            throws SchemaViolation {
        if (notation == Notation.STRING) {
            return ofString(given, reservedBytes);
        }
        // Some programs begin every text with a byte-order mark.
        byte[] data =
                startsWithByteOrderMark(given)
                        ? Arrays.copyOfRange(given, BYTE_ORDER_MARK.length, given.length)
                        : given;
        boolean mayBeText =
                strings == Strings.ALWAYS && (notation == Notation.UNSTATED || !mayBeScalar(data));
        if (mayBeText && !beginsAsJson(data)) {
            return ofText(data, reservedBytes);
        }
        try {
            return codec.encode(data, 0, data.length, reservedBytes);
        } catch (SchemaViolation asJson) {
            // Text such as a log line may start with a bracket. Anything else is truncated JSON.
            if (isJson(data) || (beginsAsJson(data) && !mayBeLogLine(data))) {
                throw asJson;
            }
            return ofText(data, reservedBytes);
        }
    }

    /** A quick test that avoids a failed parse for most lines of text. */
    private static boolean mayBeScalar(byte[] data) {
        for (byte each : data) {
            if ("0123456789+-.eE true false null\t\r\n".indexOf(each) < 0) {
                return false;
            }
        }
        return true;
    }

    private boolean mayBeLogLine(byte[] data) {
        return isStringSchema || (strings == Strings.ALWAYS && data[0] == '[');
    }

    /**
     * A string in an envelope may contain JSON, if the schema does not accept the string itself.
     */
    private byte[] ofString(byte[] text, int reservedBytes) throws SchemaViolation {
        try {
            return ofText(text, reservedBytes);
        } catch (SchemaViolation asText) {
            boolean isDocument = text.length > 0 && (text[0] == '{' || text[0] == '[');
            boolean mayBeJson =
                    strings == Strings.NEVER || (strings == Strings.SOMETIMES && isDocument);
            if (!mayBeJson || !(isDocument || isJson(text))) {
                throw asText;
            }
            return codec.encode(text, 0, text.length, reservedBytes);
        }
    }

    /**
     * Whether a string can be printed without quotes, as a line that encodes to the same record.
     */
    public boolean needsNoQuotes(byte[] text) {
        if (text.length == 0 || text[0] == 0 || startsWithByteOrderMark(text)) {
            return false;
        }
        for (byte each : text) {
            if (each == '\n' || each == '\r') {
                return false;
            }
        }
        return beginsAsJson(text)
                ? mayBeLogLine(text) && !isJson(text)
                : strings == Strings.ALWAYS || !isJson(text);
    }

    private static boolean startsWithByteOrderMark(byte[] data) {
        return data.length >= BYTE_ORDER_MARK.length
                && Arrays.equals(
                        data,
                        0,
                        BYTE_ORDER_MARK.length,
                        BYTE_ORDER_MARK,
                        0,
                        BYTE_ORDER_MARK.length);
    }

    /**
     * Whether the data starts like a JSON object, array or quoted string, even if it is malformed.
     */
    public static boolean beginsAsJson(byte[] data) {
        int at = 0;
        while (at < data.length && " \t\r\n".indexOf(data[at]) >= 0) {
            at++;
        }
        return at < data.length && "{[\"".indexOf(data[at]) >= 0;
    }

    private static boolean isJson(byte[] data) {
        try (JsonParser parser =
                JsonStreams.FACTORY.createParser(ObjectReadContext.empty(), data)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.currentToken() != null && parser.nextToken() == null;
        } catch (JacksonException e) {
            return false;
        }
    }

    private byte[] ofText(byte[] text, int reservedBytes) throws SchemaViolation {
        byte[] quoted = quoted(text);
        return codec.encode(quoted, 0, quoted.length, reservedBytes);
    }

    private static byte[] quoted(byte[] text) {
        int escaped = 0;
        for (byte each : text) {
            escaped += isPlain(each) ? 0 : 1;
        }
        byte[] json = new byte[text.length + ESCAPE_BYTES * escaped + 2];
        int at = 0;
        json[at++] = '"';
        for (byte each : text) {
            if (isPlain(each)) {
                json[at++] = each;
            } else {
                at = escape(each, json, at);
            }
        }
        json[at] = '"';
        return json;
    }

    private static boolean isPlain(byte each) {
        return each < 0 || each >= ' ' && each != '"' && each != '\\';
    }

    private static int escape(byte each, byte[] json, int from) {
        byte[] code = {'\\', 'u', '0', '0', HEX[each >> 4], HEX[each & 15]};
        System.arraycopy(code, 0, json, from, code.length);
        return from + code.length;
    }
}

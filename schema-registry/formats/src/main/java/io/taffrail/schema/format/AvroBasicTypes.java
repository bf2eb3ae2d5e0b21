package io.taffrail.schema.format;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonParser.NumberType;
import tools.jackson.core.JsonToken;
import tools.jackson.core.io.SerializedString;

/** Avro's non-container types. */
final class AvroBasicTypes {

    private AvroBasicTypes() {}

    static final class Null extends AvroType {
        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (matchScore(json) == NO_MATCH) {
                throw ValueMismatch.at(json, expected());
            }
        }

        @Override
        void read(AvroInput in, JsonGenerator json) {
            json.writeNull();
        }

        @Override
        int matchScore(JsonParser json) {
            return json.currentToken() == JsonToken.VALUE_NULL ? EXACT_MATCH : NO_MATCH;
        }

        @Override
        String expected() {
            return "null";
        }
    }

    static final class Bool extends AvroType {
        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (matchScore(json) == NO_MATCH) {
                throw ValueMismatch.at(json, expected());
            }
            out.writeByte(json.currentToken() == JsonToken.VALUE_TRUE ? 1 : 0);
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            byte value = in.readByte();
            if (value != 0 && value != 1) {
                throw new ValueMismatch("the byte " + value, AvroInput.SAME_SCHEMA);
            }
            json.writeBoolean(value == 1);
        }

        @Override
        int matchScore(JsonParser json) {
            JsonToken token = json.currentToken();
            return token == JsonToken.VALUE_TRUE || token == JsonToken.VALUE_FALSE
                    ? EXACT_MATCH
                    : NO_MATCH;
        }

        @Override
        String expected() {
            return "true or false";
        }
    }

    /** An int or a long. They differ only in their range. */
    static final class Integral extends AvroType {

        private final boolean isInt;

        Integral(boolean isInt) {
            this.isInt = isInt;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (matchScore(json) == NO_MATCH) {
                throw ValueMismatch.at(json, expected());
            }
            out.writeLong(json.getLongValue());
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            long value = in.readLong();
            if (isInt && value != (int) value) {
                throw new ValueMismatch(Long.toString(value), AvroInput.SAME_SCHEMA);
            }
            json.writeNumber(value);
        }

        @Override
        int matchScore(JsonParser json) {
            if (json.currentToken() != JsonToken.VALUE_NUMBER_INT) {
                return NO_MATCH;
            }
            NumberType size = json.getNumberType();
            if (isInt) {
                return size == NumberType.INT ? EXACT_MATCH - 1 : NO_MATCH;
            }
            return size == NumberType.BIG_INTEGER ? NO_MATCH : EXACT_MATCH - 2;
        }

        @Override
        String expected() {
            return isInt
                    ? "an integer from " + Integer.MIN_VALUE + " to " + Integer.MAX_VALUE
                    : "an integer from " + Long.MIN_VALUE + " to " + Long.MAX_VALUE;
        }
    }

    /** A float or a double. */
    static final class FloatingPoint extends AvroType {

        /** Values that JSON numbers cannot represent, written as Avro's own encoders write them. */
        private static final Map<String, Double> NAMED =
                Map.of(
                        "NaN", Double.NaN,
                        "Infinity", Double.POSITIVE_INFINITY,
                        "-Infinity", Double.NEGATIVE_INFINITY);

        private final boolean isFloat;

        FloatingPoint(boolean isFloat) {
            this.isFloat = isFloat;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            Double named = null;
            if (json.currentToken() == JsonToken.VALUE_STRING) {
                named = NAMED.get(json.getString());
            }
            if (named == null && !isNumber(json)) {
                throw ValueMismatch.at(json, expected());
            }
            // A float is parsed directly, because rounding twice can give an adjacent value.
            double value =
                    named != null ? named : isFloat ? json.getFloatValue() : json.getDoubleValue();
            if (named == null && Double.isInfinite(value)) {
                throw ValueMismatch.at(json, expected());
            }
            if (isFloat) {
                out.writeFloat((float) value);
            } else {
                out.writeDouble(value);
            }
        }

        private static boolean isNumber(JsonParser json) {
            JsonToken token = json.currentToken();
            return token == JsonToken.VALUE_NUMBER_FLOAT || token == JsonToken.VALUE_NUMBER_INT;
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            if (isFloat) {
                json.writeNumber(in.readFloat());
            } else {
                json.writeNumber(in.readDouble());
            }
        }

        @Override
        int matchScore(JsonParser json) {
            int less = isFloat ? 1 : 0;
            return switch (json.currentToken()) {
                case VALUE_NUMBER_FLOAT -> EXACT_MATCH - 1 - less;
                case VALUE_NUMBER_INT -> EXACT_MATCH - 4 - less;
                case VALUE_STRING -> NAMED.containsKey(json.getString()) ? WEAK_MATCH : NO_MATCH;
                default -> NO_MATCH;
            };
        }

        @Override
        String expected() {
            return isFloat ? "a number of at most " + Float.MAX_VALUE : "a number";
        }
    }

    static final class Text extends AvroType {
        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (json.currentToken() != JsonToken.VALUE_STRING) {
                throw ValueMismatch.at(json, expected());
            }
            out.writeText(json);
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            in.readText(json);
        }

        @Override
        int matchScore(JsonParser json) {
            return json.currentToken() == JsonToken.VALUE_STRING ? EXACT_MATCH - 1 : NO_MATCH;
        }

        @Override
        String expected() {
            return "a string";
        }
    }

    /** Bytes or fixed. In JSON, a string with one character per byte. */
    static final class Octets extends AvroType {

        static final int ANY = -1;

        private final int length;

        /**
         * @param length the fixed size, or {@link #ANY}
         */
        Octets(int length) {
            this.length = length;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (matchScore(json) == NO_MATCH) {
                throw ValueMismatch.at(json, expected());
            }
            byte[] value = json.getString().getBytes(StandardCharsets.ISO_8859_1);
            if (length == ANY) {
                out.writeBytes(value);
            } else {
                out.write(value, 0, length);
            }
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            byte[] value = length == ANY ? in.readBytes() : in.readFixed(length);
            json.writeString(new String(value, StandardCharsets.ISO_8859_1));
        }

        @Override
        int matchScore(JsonParser json) {
            if (json.currentToken() != JsonToken.VALUE_STRING) {
                return NO_MATCH;
            }
            String text = json.getString();
            boolean isFitting =
                    (length == ANY || text.length() == length)
                            && text.chars().allMatch(c -> c <= 0xff);
            return isFitting ? (length == ANY ? WEAK_MATCH + 1 : WEAK_MATCH + 2) : NO_MATCH;
        }

        @Override
        String expected() {
            return "a string with one character from \\u0000 to \\u00ff for each "
                    + (length == ANY ? "byte" : "of " + length + " bytes");
        }
    }

    /** An enum. */
    static final class Symbol extends AvroType {

        private final SerializedString[] symbols;
        private final Map<String, Integer> positions = new HashMap<>();

        Symbol(List<String> symbols) {
            this.symbols =
                    symbols.stream().map(SerializedString::new).toArray(SerializedString[]::new);
            for (String symbol : symbols) {
                positions.put(symbol, positions.size());
            }
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            Integer position =
                    json.currentToken() == JsonToken.VALUE_STRING
                            ? positions.get(json.getString())
                            : null;
            if (position == null) {
                throw ValueMismatch.at(json, expected());
            }
            out.writeLong(position);
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            json.writeString(symbols[in.readIndex(symbols.length, "symbol")]);
        }

        @Override
        int matchScore(JsonParser json) {
            return json.currentToken() == JsonToken.VALUE_STRING
                            && positions.containsKey(json.getString())
                    ? EXACT_MATCH
                    : NO_MATCH;
        }

        @Override
        String expected() {
            return ValueMismatch.oneOf(
                    Arrays.stream(symbols).map(SerializedString::getValue).toList());
        }
    }
}

package io.taffrail.schema.format;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Avro logical types whose JSON form differs from that of the underlying type. */
final class AvroLogicalTypes {

    /** Processing time grows faster than linearly with the number of digits. */
    private static final int DIGITS_MAX = 1_000;

    private AvroLogicalTypes() {}

    /** A date or a time. It is stored as a number, and JSON may also give it as text. */
    static final class Time extends AvroType {

        /** Parses a text into the stored number. */
        private interface Parser {
            long parse(String text);
        }

        private final String name;
        private final boolean isInt;
        private final AvroType number;
        private final Parser parser;
        private final String example;

        private Time(String name, boolean isInt, Parser parser, String example) {
            this.name = name;
            this.isInt = isInt;
            this.number = new AvroBasicTypes.Integral(isInt);
            this.parser = parser;
            this.example = example;
        }

        /** Null if the name is not that of a date or time type. */
        static @Nullable Time of(String name) {
            String fraction =
                    name.endsWith("millis")
                            ? " with at most 3 fractional digits"
                            : name.endsWith("micros") ? " with at most 6 fractional digits" : "";
            String moment = "2026-01-31T12:30:00Z" + fraction;
            String local = "2026-01-31T12:30:00" + fraction;
            String ofDay = "12:30:00" + fraction;
            return switch (name) {
                case "date" ->
                        new Time(
                                name,
                                true,
                                text -> LocalDate.parse(text).toEpochDay(),
                                "2026-01-31");
                case "time-millis" -> new Time(name, true, text -> timeOfDay(text, 1_000), ofDay);
                case "time-micros" ->
                        new Time(name, false, text -> timeOfDay(text, 1_000_000), ofDay);
                case "timestamp-millis" ->
                        new Time(name, false, text -> instant(text, 1_000), moment);
                case "timestamp-micros" ->
                        new Time(name, false, text -> instant(text, 1_000_000), moment);
                case "timestamp-nanos" ->
                        new Time(name, false, text -> instant(text, 1_000_000_000), moment);
                case "local-timestamp-millis" ->
                        new Time(name, false, text -> local(text, 1_000), local);
                case "local-timestamp-micros" ->
                        new Time(name, false, text -> local(text, 1_000_000), local);
                case "local-timestamp-nanos" ->
                        new Time(name, false, text -> local(text, 1_000_000_000), local);
                default -> null;
            };
        }

        private static long timeOfDay(String text, long perSecond) {
            return units(LocalTime.parse(text).toNanoOfDay(), perSecond);
        }

        private static long instant(String text, long perSecond) {
            return count(OffsetDateTime.parse(text).toInstant(), perSecond);
        }

        private static long local(String text, long perSecond) {
            return count(LocalDateTime.parse(text).toInstant(ZoneOffset.UTC), perSecond);
        }

        private static long count(Instant instant, long perSecond) {
            return Math.addExact(
                    Math.multiplyExact(instant.getEpochSecond(), perSecond),
                    units(instant.getNano(), perSecond));
        }

        private static long units(long nanos, long perSecond) {
            long unitNanos = 1_000_000_000 / perSecond;
            if (nanos % unitNanos != 0) {
                throw new ArithmeticException("The time is more precise than its type.");
            }
            return nanos / unitNanos;
        }

        private @Nullable Long parse(JsonParser json) {
            if (json.currentToken() != JsonToken.VALUE_STRING) {
                return null;
            }
            try {
                long value = parser.parse(json.getString());
                return isInt ? Math.toIntExact(value) : value;
            } catch (DateTimeException | ArithmeticException e) {
                return null;
            }
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            Long parsed = parse(json);
            if (parsed != null) {
                out.writeLong(parsed);
            } else if (number.matchScore(json) != NO_MATCH) {
                number.write(json, out);
            } else {
                throw ValueMismatch.at(json, expected());
            }
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            if (!in.showsTimes) {
                number.read(in, json);
                return;
            }
            long value = in.readLong();
            try {
                json.writeString(text(value));
            } catch (DateTimeException | ArithmeticException outOfRange) {
                json.writeNumber(value);
            }
        }

        private String text(long value) {
            if (name.equals("date")) {
                return LocalDate.ofEpochDay(value).toString();
            }
            ChronoUnit unit =
                    ChronoUnit.valueOf(
                            name.substring(name.lastIndexOf('-') + 1).toUpperCase(Locale.ROOT));
            if (name.startsWith("time-")) {
                return DateTimeFormatter.ISO_LOCAL_TIME.format(
                        LocalTime.ofNanoOfDay(Duration.of(value, unit).toNanos()));
            }
            String instant = Instant.EPOCH.plus(value, unit).toString();
            return name.startsWith("local-") ? instant.replace("Z", "") : instant;
        }

        @Override
        int matchScore(JsonParser json) {
            return parse(json) != null ? WEAK_MATCH + 4 : number.matchScore(json);
        }

        @Override
        String expected() {
            return "an integer, or text such as " + example;
        }
    }

    /** A decimal. The unscaled value is stored as bytes, and the scale is in the schema. */
    static final class Decimal extends AvroType {

        private static final Pattern FRACTION =
                Pattern.compile(
                        "[+-]?(\\d++\\.\\d*+|\\.\\d++)([eE][+-]?\\d++)?| *+[+-]?\\d++([.,]\\d++)++ *+");

        private final int precision;
        private final int scale;
        private final int length;
        private final boolean isTagged;

        /**
         * @param length the size in bytes, or {@link AvroBasicTypes.Octets#ANY}
         * @param isTagged whether a string represents the bytes, as in Avro's JSON encoding
         */
        Decimal(int precision, int scale, int length, boolean isTagged) {
            this.isTagged = isTagged;
            this.precision = precision;
            this.scale = scale;
            this.length = length;
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            BigInteger digits = digits(json);
            if (digits == null) {
                throw ValueMismatch.at(json, expected());
            }
            if (isAmbiguous(json)) {
                throw ValueMismatch.at(
                        json,
                        "a JSON number without quotes, because this string could also be the bytes of "
                                + new BigDecimal(digits, scale).toPlainString());
            }
            byte[] value = digits.toByteArray();
            if (length == AvroBasicTypes.Octets.ANY) {
                out.writeBytes(value);
                return;
            }
            if (value.length > length) {
                throw ValueMismatch.at(json, "a number that fits in " + length + " bytes");
            }
            byte[] all = new byte[length];
            Arrays.fill(all, (byte) (digits.signum() < 0 ? -1 : 0));
            System.arraycopy(value, 0, all, length - value.length, value.length);
            out.write(all, 0, length);
        }

        /** In Avro's JSON encoding a string is the bytes, but clients also send "12.5" for 12.5. */
        private boolean isAmbiguous(JsonParser json) {
            return isTagged
                    && json.currentToken() == JsonToken.VALUE_STRING
                    && FRACTION.matcher(json.getString()).matches()
                    && unscaled(ofBytes(json.getString())) != null;
        }

        /** The unscaled value, or null if the value does not fit the type. */
        private @Nullable BigInteger digits(JsonParser json) {
            return switch (json.currentToken()) {
                // Otherwise the parser would cache its decimal, and a double branch would lose
                // -0.0.
                case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> unscaled(parse(json.getString()));
                case VALUE_STRING -> digits(json.getString());
                default -> null;
            };
        }

        private @Nullable BigInteger digits(String text) {
            BigInteger ofBytes = isTagged ? unscaled(ofBytes(text)) : null;
            boolean isNumber = !isTagged || (ofBytes == null && FRACTION.matcher(text).matches());
            return isNumber ? unscaled(parse(text)) : ofBytes;
        }

        private @Nullable BigInteger unscaled(@Nullable BigDecimal value) {
            if (value == null || value.signum() == 0) {
                return value == null ? null : BigInteger.ZERO;
            }
            // Check before scaling, which would expand 1e999999999 to that many digits.
            BigDecimal shortest = value.stripTrailingZeros();
            boolean isFitting =
                    shortest.scale() <= scale
                            && (long) shortest.precision() - shortest.scale() <= precision - scale;
            return isFitting ? shortest.setScale(scale).unscaledValue() : null;
        }

        private @Nullable BigDecimal ofBytes(String text) {
            boolean hasLength =
                    length == AvroBasicTypes.Octets.ANY ? !text.isEmpty() : text.length() == length;
            if (!hasLength || text.length() > DIGITS_MAX || text.chars().anyMatch(c -> c > 0xff)) {
                return null;
            }
            return new BigDecimal(
                    new BigInteger(text.getBytes(StandardCharsets.ISO_8859_1)), scale);
        }

        private static @Nullable BigDecimal parse(String text) {
            try {
                return text.length() <= DIGITS_MAX ? new BigDecimal(text) : null;
            } catch (NumberFormatException e) {
                return null;
            }
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            byte[] value =
                    length == AvroBasicTypes.Octets.ANY ? in.readBytes() : in.readFixed(length);
            if (isTagged) {
                json.writeString(new String(value, StandardCharsets.ISO_8859_1));
                return;
            }
            if (value.length == 0 || value.length > DIGITS_MAX) {
                throw new ValueMismatch(
                        "a decimal of " + value.length + " bytes", AvroInput.SAME_SCHEMA);
            }
            BigDecimal number = new BigDecimal(new BigInteger(value), scale);
            json.writeNumber(scale <= DIGITS_MAX ? number.toPlainString() : number.toString());
        }

        @Override
        int matchScore(JsonParser json) {
            if (digits(json) == null) {
                return NO_MATCH;
            }
            return switch (json.currentToken()) {
                case VALUE_NUMBER_FLOAT -> EXACT_MATCH - 3;
                case VALUE_NUMBER_INT -> EXACT_MATCH - 6;
                default -> WEAK_MATCH + 3;
            };
        }

        @Override
        String expected() {
            return "a number with at most "
                    + (precision - scale)
                    + " digits before the decimal point and "
                    + scale
                    + " after it"
                    + (isTagged ? ", as a JSON number or as a string of its bytes" : "");
        }
    }

    /** A UUID: text in JSON; text or 16 bytes in the record. */
    static final class Uuid extends AvroType {

        private static final int TEXT_CHARS = 36;
        private static final int BYTES = 16;
        private static final AvroType RAW = new AvroBasicTypes.Octets(BYTES);

        private final boolean isText;

        /** Whether JSON has the 16 bytes themselves, as in Avro's JSON encoding. */
        private final boolean isTagged;

        Uuid(boolean isText, boolean isTagged) {
            this.isTagged = isTagged;
            this.isText = isText;
        }

        private static @Nullable UUID parse(JsonParser json) {
            if (json.currentToken() != JsonToken.VALUE_STRING
                    || json.getStringLength() != TEXT_CHARS) {
                return null;
            }
            // UUID.fromString also accepts signs and misplaced dashes.
            String text = json.getString();
            for (int i = 0; i < TEXT_CHARS; i++) {
                boolean isDash = i == 8 || i == 13 || i == 18 || i == 23;
                if (isDash ? text.charAt(i) != '-' : !HexFormat.isHexDigit(text.charAt(i))) {
                    return null;
                }
            }
            return UUID.fromString(text);
        }

        @Override
        void write(JsonParser json, AvroOutput out) throws ValueMismatch {
            if (isRaw(json)) {
                out.write(json.getString().getBytes(StandardCharsets.ISO_8859_1), 0, BYTES);
                return;
            }
            UUID value = parse(json);
            if (value == null) {
                throw ValueMismatch.at(json, expected());
            }
            if (isText) {
                out.writeText(json);
            } else {
                byte[] all = new byte[BYTES];
                ByteBuffer.wrap(all)
                        .putLong(value.getMostSignificantBits())
                        .putLong(value.getLeastSignificantBits());
                out.write(all, 0, BYTES);
            }
        }

        @Override
        void read(AvroInput in, JsonGenerator json) throws ValueMismatch {
            if (isText) {
                in.readText(json);
                return;
            }
            byte[] all = in.readFixed(BYTES);
            ByteBuffer value = ByteBuffer.wrap(all);
            json.writeString(
                    isTagged
                            ? new String(all, StandardCharsets.ISO_8859_1)
                            : new UUID(value.getLong(), value.getLong()).toString());
        }

        @Override
        int matchScore(JsonParser json) {
            return isRaw(json) || parse(json) != null ? EXACT_MATCH : NO_MATCH;
        }

        private boolean isRaw(JsonParser json) {
            return isTagged && !isText && RAW.matchScore(json) != NO_MATCH;
        }

        @Override
        String expected() {
            return "a UUID such as 123e4567-e89b-12d3-a456-426614174000";
        }
    }
}

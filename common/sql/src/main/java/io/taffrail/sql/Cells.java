package io.taffrail.sql;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts the engine's text for a scalar to the value that {@link ResultSink} takes. */
final class Cells {

    private static final Pattern DATE_TIME =
            Pattern.compile("(\\d+)-(\\d+)-(\\d+)( \\(BC\\))?(?: ([\\d:.]+)(\\+00)?)?");

    private static final Pattern ZONED_TIME = Pattern.compile("([\\d:.]+)([+-].*)");

    private Cells() {}

    /** Times are in ISO 8601 and UTC, and bytes in base64. */
    static Object of(String type, String text) {
        return switch (type) {
            case "BOOLEAN" -> Boolean.valueOf(text);
            case "TINYINT", "SMALLINT", "INTEGER", "UTINYINT", "USMALLINT" -> Integer.valueOf(text);
            case "BIGINT", "UINTEGER" -> Long.valueOf(text);
            case "UBIGINT", "HUGEINT", "UHUGEINT" -> new BigInteger(text);
            case "DECIMAL" -> new BigDecimal(text);
            case "FLOAT" -> Float.valueOf(fraction(text));
            case "DOUBLE" -> Double.valueOf(fraction(text));
            case "JSON", "VARIANT" -> new RawJsonValue(text);
            case "BLOB" -> base64(text);
            case "TIME", "TIME_NS" -> time(text);
            case "TIME WITH TIME ZONE" -> zonedTime(text);
            default -> type.equals("DATE") || type.startsWith("TIMESTAMP") ? dateTime(text) : text;
        };
    }

    private static String fraction(String text) {
        return text.replace("nan", "NaN").replace("inf", "Infinity");
    }

    private static String time(String text) {
        return text.startsWith("24") ? "24:00" : LocalTime.parse(text).toString();
    }

    private static String zonedTime(String text) {
        Matcher time = ZONED_TIME.matcher(text);
        return time.matches() ? time(time.group(1)) + ZoneOffset.of(time.group(2)) : text;
    }

    /** Infinity stays as the engine writes it. */
    private static String dateTime(String text) {
        Matcher time = DATE_TIME.matcher(text);
        if (!time.matches()) {
            return text;
        }
        int year = Integer.parseInt(time.group(1));
        LocalDate date =
                LocalDate.of(
                        time.group(4) == null ? year : 1 - year,
                        Integer.parseInt(time.group(2)),
                        Integer.parseInt(time.group(3)));
        if (time.group(5) == null) {
            return date.toString();
        }
        var local = date.atTime(LocalTime.parse(time.group(5)));
        return time.group(6) == null
                ? local.toString()
                : local.toInstant(ZoneOffset.UTC).toString();
    }

    /** The engine writes a byte that is not printable as {@code \xFF}. */
    private static String base64(String text) {
        var bytes = new ByteArrayOutputStream(text.length());
        int at = 0;
        while (at < text.length()) {
            boolean isEscaped = text.charAt(at) == '\\';
            bytes.write(
                    isEscaped ? HexFormat.fromHexDigits(text, at + 2, at + 4) : text.charAt(at));
            at += isEscaped ? 4 : 1;
        }
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}

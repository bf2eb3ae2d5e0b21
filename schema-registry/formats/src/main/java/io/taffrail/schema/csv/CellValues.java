package io.taffrail.schema.csv;

import io.taffrail.schema.format.FieldType;
import io.taffrail.schema.format.FieldType.Kind;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.io.JsonStringEncoder;
import tools.jackson.databind.json.JsonMapper;

/** Converts a cell to the JSON value of its field's type. */
record CellValues(Numbers numbers, Dates dates) {
    private static final Pattern PLAIN_INTEGER = Pattern.compile("0|-?[1-9]\\d{0,17}");
    private static final Pattern PLAIN_NUMBER = Pattern.compile("-?(0|[1-9]\\d{0,14})(\\.\\d+)?");

    /** Shorter numbers may be seconds or a spreadsheet's serial days. */
    private static final Pattern EPOCH_TIME = Pattern.compile("-?[1-9]\\d{11,18}");

    private static final Pattern COMPACT_TIME =
            Pattern.compile(
                    "(19|20)\\d\\d(0[1-9]|1[0-2])(0[1-9]|[12]\\d|3[01])([01]\\d|2[0-3])[0-5]\\d([0-5]\\d(\\d{3})?)?");

    private static final Pattern OUTER_SPACES = Pattern.compile("^\\h+|(?<!\\h)\\h++$");

    static String trim(String cell) {
        boolean isTrimmed =
                cell.isEmpty()
                        || (isVisible(cell.charAt(0)) && isVisible(cell.charAt(cell.length() - 1)));
        return isTrimmed ? cell : OUTER_SPACES.matcher(cell.strip()).replaceAll("");
    }

    private static boolean isVisible(char character) {
        return character > ' ' && !Character.isSpaceChar(character);
    }

    static String quote(String text) {
        var json = new StringBuilder(text.length() + 2).append('"');
        JsonStringEncoder.getInstance().quoteAsString(text, json);
        return json.append('"').toString();
    }

    /** The JSON value, or null to omit the field. */
    @Nullable String json(FieldType type, String cell, boolean isQuoted) throws InvalidCell {
        String trimmed = trim(cell);
        boolean takesText = type.kinds().contains(Kind.TEXT);
        if (takesText && (isQuoted || !cell.isEmpty())) {
            return isPlainValue(type.kinds(), cell) ? cell : quote(cell);
        }
        if (trimmed.isEmpty()) {
            if (type.isNullable() || !type.isRequired()) {
                return type.isNullable() ? "null" : null;
            }
            if (takesText) {
                return quote("");
            }
            throw new InvalidCell("is empty, but the schema requires a value. Fill in the cell.");
        }
        InvalidCell failure =
                new InvalidCell("is not empty, but the field's type is null. Clear the cell.");
        for (Kind kind : type.kinds()) {
            try {
                boolean isNumberInUnion =
                        kind == Kind.BOOLEAN && type.kinds().size() > 1 && trimmed.matches("[01]");
                if (!isNumberInUnion) {
                    return convert(kind, trimmed);
                }
            } catch (InvalidCell e) {
                failure = e;
            }
        }
        throw failure;
    }

    /**
     * In a union with text, a cell is not text only if it is unchanged as a JSON value: 7, but not
     * 007.
     */
    private static boolean isPlainValue(Set<Kind> kinds, String cell) {
        return (kinds.contains(Kind.INTEGER) && PLAIN_INTEGER.matcher(cell).matches())
                || (kinds.contains(Kind.NUMBER) && PLAIN_NUMBER.matcher(cell).matches())
                || (kinds.contains(Kind.BOOLEAN) && (cell.equals("true") || cell.equals("false")));
    }

    private String convert(Kind kind, String cell) throws InvalidCell {
        return switch (kind) {
            case BOOLEAN -> bool(cell);
            case INTEGER -> PLAIN_INTEGER.matcher(cell).matches() ? cell : numbers.integer(cell);
            case NUMBER -> numbers.number(cell);
            case DATE -> quote(dates.date(cell));
            case TIME -> quote(dates.time(cell));
            case TIMESTAMP, LOCAL_TIMESTAMP ->
                    EPOCH_TIME.matcher(cell).matches()
                            ? epochTime(cell)
                            : quote(dates.timestamp(cell, kind == Kind.LOCAL_TIMESTAMP));
            case OBJECT -> embedded(cell, '{', "object");
            case ARRAY -> embedded(cell, '[', "array");
            case TEXT -> quote(cell);
        };
    }

    private static String epochTime(String cell) throws InvalidCell {
        if (COMPACT_TIME.matcher(cell).matches()) {
            throw new InvalidCell(
                    "could be an epoch number or a date and time without separators. Write it like 2026-01-31 12:30:00.");
        }
        return cell;
    }

    private static String bool(String cell) throws InvalidCell {
        return switch (cell.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "1" -> "true";
            case "false", "no", "0" -> "false";
            default -> throw new InvalidCell("is not a boolean. Use true, false, yes, no, 1 or 0.");
        };
    }

    private static String embedded(String cell, char start, String name) throws InvalidCell {
        if (cell.charAt(0) != start || !isOneValue(cell)) {
            throw new InvalidCell(
                    "is not a JSON %s. Write the field's value as JSON.".formatted(name));
        }
        return cell;
    }

    private static boolean isOneValue(String cell) {
        try (var parser = JsonMapper.shared().createParser(cell)) {
            parser.nextToken();
            parser.skipChildren();
            return parser.nextToken() == null;
        } catch (JacksonException e) {
            return false;
        }
    }
}

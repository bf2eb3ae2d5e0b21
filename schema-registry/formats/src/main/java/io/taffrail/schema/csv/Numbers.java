package io.taffrail.schema.csv;

import java.math.BigDecimal;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts numbers with a decimal point or comma, and with digit groups, to JSON. */
final class Numbers {
    /** Parsing takes quadratic time. */
    private static final int CHARS_MAX = 1_000;

    private static final Pattern WITH_POINT = pattern("\\.", ",");
    private static final Pattern WITH_COMMA = pattern(",", "\\.");

    private final CsvOptions options;

    /** The file's decimal mark, or null if no cell of the sample shows it. */
    private final @Nullable Character mark;

    private final boolean isCommaSeparated;

    /**
     * @param sample cells of the file's numeric columns
     */
    Numbers(CsvOptions options, char separator, Stream<String> sample) {
        this.options = options;
        this.isCommaSeparated = separator == ',';
        this.mark = options.decimalMark() != null ? options.decimalMark() : detect(sample);
    }

    private static Pattern pattern(String decimal, String group) {
        String grouped = "[1-9]\\d{0,2}([" + group + "'’\\h])\\d{3}(?:\\1\\d{3})*";
        return Pattern.compile(
                "[-+−]?(?=%2$s?\\d)(?:%1$s|\\d*)(?:%2$s\\d*)?(?:[eE][-+]?\\d{1,3})?"
                        .formatted(grouped, decimal));
    }

    private static @Nullable Character detect(Stream<String> sample) {
        return sample.filter(cell -> matches(WITH_POINT, cell) != matches(WITH_COMMA, cell))
                .map(cell -> matches(WITH_POINT, cell) ? '.' : ',')
                .findFirst()
                .orElse(null);
    }

    static boolean isNumber(String cell, char mark) {
        return matches(mark == '.' ? WITH_POINT : WITH_COMMA, cell);
    }

    private static boolean matches(Pattern pattern, String cell) {
        return cell.length() <= CHARS_MAX && pattern.matcher(cell).matches();
    }

    String number(String cell) throws InvalidCell {
        return cell.matches("NaN|-?Infinity") ? '"' + cell + '"' : parse(cell, false).toString();
    }

    String integer(String cell) throws InvalidCell {
        BigDecimal value = parse(cell, true);
        if (cell.contains("E") || cell.contains("e")) {
            throw new InvalidCell(
                    "is in scientific notation, which may have lost digits. Save the column with all its digits.");
        }
        if (value.stripTrailingZeros().scale() > 0) {
            throw new InvalidCell("is not an integer. Correct the cell or the schema.");
        }
        return value.toBigInteger().toString();
    }

    private BigDecimal parse(String cell, boolean isInteger) throws InvalidCell {
        boolean hasPoint = matches(WITH_POINT, cell);
        boolean hasComma = matches(WITH_COMMA, cell);
        if (!hasPoint && !hasComma) {
            throw new InvalidCell("is not a number. Save the column without units or other text.");
        }
        if (mark != null) {
            if (!(mark == '.' ? hasPoint : hasComma)) {
                throw new InvalidCell(
                        "does not have the file's decimal mark '%c'. Use one decimal mark in the whole file."
                                .formatted(mark));
            }
            return value(cell, mark);
        }
        BigDecimal value = value(cell, hasPoint ? '.' : ',');
        boolean isStandard = isCommaSeparated && !isInteger && !cell.contains(",");
        if (hasPoint && hasComma && !isStandard && value.compareTo(value(cell, ',')) != 0) {
            throw new InvalidCell(
                    "could be %s or %s. Set %s to point or comma."
                            .formatted(value, value(cell, ','), options.name("decimal")));
        }
        return value;
    }

    static BigDecimal value(String cell, char mark) {
        var plain = new StringBuilder();
        for (char each : cell.toCharArray()) {
            if (each == mark) {
                plain.append('.');
            } else if (each == '−') {
                plain.append('-');
            } else if (Character.isLetterOrDigit(each) || each == '-') {
                plain.append(each);
            }
        }
        return new BigDecimal(plain.toString());
    }
}

package io.taffrail.cli.command;

import io.taffrail.plan.Effect;
import io.taffrail.plan.PlanException;
import io.taffrail.plan.Times;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Converts durations and sizes with a unit, such as {@code 7d} and {@code 10GB}. */
public final class Units {
    private static final Pattern SIZE =
            Pattern.compile("(?i)(\\d{1,18}(?:\\.\\d{1,9})?) ?(?:([kmgt])(i?))?b?");
    private static final Pattern WITH_UNIT =
            Pattern.compile("\\d[\\d.]* ?\\p{Alpha}[\\w. ]*|P[T\\d][\\w.]+");
    private static final Pattern IN_MS = Pattern.compile(".*\\.ms(\\..*)?");
    private static final Pattern IN_BYTES = Pattern.compile(".*\\.bytes(\\..*)?|.*_byte_rate");

    private Units() {}

    /** Converts an option that is a number of bytes or a size with a unit. */
    public static final class Bytes implements ITypeConverter<Integer> {
        @Override
        public Integer convert(String text) {
            Long bytes = text.matches("-\\d{1,9}") ? Long.valueOf(text) : bytes(text);
            if (bytes == null || bytes > Integer.MAX_VALUE) {
                throw new TypeConversionException(
                        "'%s' is not a size below 2GiB, such as 500, 10KB or 64KiB"
                                .formatted(text));
            }
            return bytes.intValue();
        }
    }

    /**
     * KB, MB, GB and TB are decimal; KiB, MiB, GiB and TiB are binary. Null if the text is not a
     * size.
     */
    public static @Nullable Long bytes(String text) {
        Matcher size = SIZE.matcher(text);
        if (!size.matches()) {
            return null;
        }
        String prefix = size.group(2);
        int power = prefix == null ? 0 : 1 + "kmgt".indexOf(prefix.toLowerCase(Locale.ROOT));
        long base = "i".equalsIgnoreCase(size.group(3)) ? 1_024 : 1_000;
        var bytes =
                new BigDecimal(size.group(1))
                        .multiply(BigDecimal.valueOf(base).pow(power))
                        .toBigInteger();
        return bytes.bitLength() < Long.SIZE ? Long.valueOf(bytes.longValue()) : null;
    }

    /** Converts the values of the settings whose names end in their unit. Others are unchanged. */
    public static Map<String, String> settings(@Nullable Map<String, String> given) {
        Map<String, String> settings = new LinkedHashMap<>(given == null ? Map.of() : given);
        settings.replaceAll(Units::setting);
        return settings;
    }

    private static String setting(String name, String value) {
        if (!WITH_UNIT.matcher(value).matches() || value.matches("[\\d.]+[eE]\\d+")) {
            return value;
        }
        if (IN_MS.matcher(name).matches()) {
            try {
                return Long.toString(Times.durationMs(value));
            } catch (PlanException e) {
                throw new CommandFailure("Invalid " + name + ": " + e.getMessage());
            }
        }
        if (!IN_BYTES.matcher(name).matches()) {
            return value;
        }
        Long bytes = bytes(value);
        if (bytes == null) {
            throw new CommandFailure(
                    "Invalid %s: '%s' is not a size. Use a number with a unit (KB, MB, GB, TB, KiB, MiB, GiB or TiB), such as 10GB."
                            .formatted(name, value));
        }
        return bytes.toString();
    }

    /** A setting's value with a unit, if that is exact. */
    public static String readable(String name, String value) {
        boolean isDuration = IN_MS.matcher(name).matches();
        if (!isDuration && !IN_BYTES.matcher(name).matches()) {
            return value;
        }
        if (value.equals(Long.toString(Long.MAX_VALUE))
                || (value.equals("-1") && name.startsWith("retention."))) {
            return "unlimited";
        }
        if (!value.matches("[1-9]\\d{0,17}")) {
            return value;
        }
        long number = Long.parseLong(value);
        for (String unit :
                (isDuration ? "d h m s" : "TiB TB GiB GB MiB MB KiB KB").split(" ", -1)) {
            long size =
                    isDuration
                            ? Times.durationMs(1 + unit)
                            : Objects.requireNonNull(bytes(1 + unit));
            if (number % size == 0) {
                return number / size + unit;
            }
        }
        return value;
    }

    /** A rounded size in decimal units. */
    public static String size(long bytes) {
        return Effect.size(bytes);
    }
}

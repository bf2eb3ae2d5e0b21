package io.taffrail.connect.type;

import java.util.Locale;

/**
 * A type without parts.
 *
 * @param precision the digits of a decimal or the characters of a string; 0 for no limit
 * @param scale the fractional digits of a decimal, or of the seconds of a time
 */
public record Scalar(Kind kind, int precision, int scale) implements ColumnType {

    /** The widest decimal that either sink creates. */
    public static final int DIGITS_MAX = 38;

    public static final Scalar STRING = of(Kind.STRING);
    public static final Scalar JSON = of(Kind.JSON);

    private static final int MICROS_DIGITS = 6;

    public enum Kind {
        BOOLEAN,
        SMALLINT,
        INT,
        LONG,
        FLOAT,
        DOUBLE,
        DECIMAL,
        STRING,
        JSON,
        UUID,
        BYTES,
        DATE,
        TIME,
        TIMESTAMP,
        LOCAL_TIMESTAMP,
        /** A column of an existing table that cannot be written exactly. */
        UNSUPPORTED
    }

    public static Scalar of(Kind kind) {
        boolean hasSeconds =
                kind == Kind.TIME || kind == Kind.TIMESTAMP || kind == Kind.LOCAL_TIMESTAMP;
        return new Scalar(kind, 0, hasSeconds ? MICROS_DIGITS : 0);
    }

    public static Scalar decimal(int scale) {
        return new Scalar(Kind.DECIMAL, DIGITS_MAX, scale);
    }

    @Override
    public String toString() {
        String name = kind.name().toLowerCase(Locale.ROOT);
        if (equals(of(kind))) {
            return name;
        }
        return name
                + "("
                + (kind == Kind.DECIMAL ? precision + "," + scale : "" + Math.max(precision, scale))
                + ")";
    }
}

package io.taffrail.schema.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Base64;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JsonToken;

/** Reads the scalar types of Protobuf's JSON mapping, in which a number may also be quoted. */
final class ProtoScalars {

    static final String NULL_VALUE = "google.protobuf.NullValue";

    private static final Pattern NUMBER =
            Pattern.compile("-?\\d{1,1000}(\\.\\d{1,1000})?([eE][+-]?\\d{1,9})?");
    private static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");
    private static final int LONG_DIGITS_MAX = 20;

    private ProtoScalars() {}

    static Object read(FieldDescriptor field, ProtoJson json) throws ValueMismatch {
        return switch (field.getType()) {
            case INT32, SINT32, SFIXED32 -> (int) integer(json, Integer.SIZE, true);
            case UINT32, FIXED32 -> (int) integer(json, Integer.SIZE, false);
            case INT64, SINT64, SFIXED64 -> integer(json, Long.SIZE, true);
            case UINT64, FIXED64 -> integer(json, Long.SIZE, false);
            case FLOAT -> (float) fraction(json, true);
            case DOUBLE -> fraction(json, false);
            case BOOL -> bool(json);
            case STRING -> json.string("a string");
            case BYTES -> bytes(json);
            case ENUM -> symbol(field.getEnumType(), json);
            case MESSAGE, GROUP ->
                    throw new IllegalArgumentException(field.getFullName() + " is not a scalar.");
        };
    }

    /** An unsigned number is returned as its bits. */
    private static long integer(ProtoJson json, int bits, boolean isSigned) throws ValueMismatch {
        if (json instanceof ProtoJson.Scalar scalar && NUMBER.matcher(scalar.text()).matches()) {
            BigDecimal number = new BigDecimal(scalar.text()).stripTrailingZeros();
            // Checked first, because 1e999999999 would expand to that many digits.
            if (number.scale() <= 0
                    && (long) number.precision() - number.scale() <= LONG_DIGITS_MAX) {
                BigInteger value = number.toBigInteger();
                if (isSigned
                        ? value.bitLength() < bits
                        : value.signum() >= 0 && value.bitLength() <= bits) {
                    return value.longValue();
                }
            }
        }
        BigInteger end = BigInteger.ONE.shiftLeft(isSigned ? bits - 1 : bits);
        throw json.mismatch(
                "an integer from "
                        + (isSigned ? end.negate() : BigInteger.ZERO)
                        + " to "
                        + end.subtract(BigInteger.ONE));
    }

    static double fraction(ProtoJson json, boolean isFloat) throws ValueMismatch {
        String text = json instanceof ProtoJson.Scalar scalar ? scalar.text() : "";
        if (NOT_FINITE.contains(text)) {
            return Double.parseDouble(text);
        }
        if (NUMBER.matcher(text).matches()) {
            double value = isFloat ? Float.parseFloat(text) : Double.parseDouble(text);
            if (Double.isFinite(value)) {
                return value;
            }
        }
        throw json.mismatch(
                "a number of at most "
                        + (isFloat
                                ? Float.toString(Float.MAX_VALUE)
                                : Double.toString(Double.MAX_VALUE)));
    }

    private static boolean bool(ProtoJson json) throws ValueMismatch {
        if (!json.is(JsonToken.VALUE_TRUE) && !json.is(JsonToken.VALUE_FALSE)) {
            throw json.mismatch("true or false");
        }
        return json.is(JsonToken.VALUE_TRUE);
    }

    private static ByteString bytes(ProtoJson json) throws ValueMismatch {
        String expected = "a base64 string";
        try {
            return ByteString.copyFrom(
                    Base64.getDecoder()
                            .decode(json.string(expected).replace('-', '+').replace('_', '/')));
        } catch (IllegalArgumentException e) {
            throw json.mismatch(expected);
        }
    }

    private static EnumValueDescriptor symbol(EnumDescriptor type, ProtoJson json)
            throws ValueMismatch {
        if (json.is(JsonToken.VALUE_NULL) && type.getFullName().equals(NULL_VALUE)) {
            return type.getValues().getFirst();
        }
        String text = json instanceof ProtoJson.Scalar scalar ? scalar.text() : "";
        EnumValueDescriptor value =
                json.is(JsonToken.VALUE_STRING) ? type.findValueByName(text) : null;
        if (value == null && NUMBER.matcher(text).matches()) {
            int number = (int) integer(json, Integer.SIZE, true);
            value =
                    type.isClosed()
                            ? type.findValueByNumber(number)
                            : type.findValueByNumberCreatingIfUnknown(number);
        }
        if (value == null) {
            throw json.mismatch(
                    ValueMismatch.oneOf(
                            type.getValues().stream().map(EnumValueDescriptor::getName).toList()));
        }
        return value;
    }
}

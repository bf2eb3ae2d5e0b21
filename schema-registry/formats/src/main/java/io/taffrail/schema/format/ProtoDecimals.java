package io.taffrail.schema.format;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.MessageOrBuilder;
import java.math.BigDecimal;
import java.math.BigInteger;

/**
 * Reads the decimals of releases before 0.5.0, which have the scale in the field of the precision.
 * They can be recognized only if that number is too small to be the precision of the value.
 */
final class ProtoDecimals {

    static final String NAME = "confluent.type.Decimal";

    /** Counting the digits of a longer value is too slow. */
    private static final int COUNTED_BYTES_MAX = 1_024;

    private ProtoDecimals() {}

    static boolean hasLegacyLayout(MessageOrBuilder message) {
        Descriptor type = message.getDescriptorForType();
        if (!type.getFullName().equals(NAME) || !ProtoFiles.isBundled(type.getFile())) {
            return false;
        }
        int precision = (int) message.getField(type.findFieldByName("precision"));
        return precision != 0
                && (int) message.getField(type.findFieldByName("scale")) == 0
                && precision < digits((ByteString) message.getField(type.findFieldByName("value")));
    }

    /** Moves the scale of a decimal with the legacy layout to its field. */
    static Message converted(Message decimal) {
        Descriptor type = decimal.getDescriptorForType();
        FieldDescriptor precision = type.findFieldByName("precision");
        return decimal.toBuilder()
                .setField(type.findFieldByName("scale"), decimal.getField(precision))
                .clearField(precision)
                .build();
    }

    private static int digits(ByteString value) {
        byte[] counted =
                value.substring(0, Math.min(value.size(), COUNTED_BYTES_MAX)).toByteArray();
        return value.isEmpty() ? 1 : new BigDecimal(new BigInteger(counted)).precision();
    }
}

package io.taffrail.schema;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The schema languages, under the names that clients use. */
public enum SchemaType {
    AVRO,
    JSON,
    PROTOBUF;

    /** Parses a case-insensitive name, or returns null. A missing name means Avro. */
    public static @Nullable SchemaType parse(@Nullable String name) {
        if (name == null || name.isBlank()) {
            return AVRO;
        }
        for (SchemaType type : values()) {
            if (type.name().equals(name.strip().toUpperCase(Locale.ROOT))) {
                return type;
            }
        }
        return null;
    }
}

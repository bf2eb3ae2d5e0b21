package io.taffrail.schema;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Determines which changes are allowed. */
public enum Mode {
    READWRITE,
    READONLY,
    /** Read-only, regardless of the modes of individual subjects. */
    READONLY_OVERRIDE,
    /** Schemas are imported from another registry with their ids and versions. */
    IMPORT,
    /** Like {@link #IMPORT}, but lookups may be forwarded to the other registry. */
    FORWARD;

    public static @Nullable Mode parse(String name) {
        for (Mode mode : values()) {
            if (mode.name().equals(name.strip().toUpperCase(Locale.ROOT))) {
                return mode;
            }
        }
        return null;
    }

    public boolean isReadOnly() {
        return this == READONLY || this == READONLY_OVERRIDE;
    }
}

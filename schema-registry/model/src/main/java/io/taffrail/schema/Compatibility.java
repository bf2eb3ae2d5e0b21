package io.taffrail.schema;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The compatibility that a new version of a subject must have with earlier versions. */
public enum Compatibility {
    NONE(false, false, false),
    BACKWARD(true, false, false),
    BACKWARD_TRANSITIVE(true, false, true),
    FORWARD(false, true, false),
    FORWARD_TRANSITIVE(false, true, true),
    FULL(true, true, false),
    FULL_TRANSITIVE(true, true, true);

    private final boolean readsOlder;
    private final boolean isReadByOlder;
    private final boolean isTransitive;

    Compatibility(boolean readsOlder, boolean isReadByOlder, boolean isTransitive) {
        this.readsOlder = readsOlder;
        this.isReadByOlder = isReadByOlder;
        this.isTransitive = isTransitive;
    }

    public static @Nullable Compatibility parse(String name) {
        for (Compatibility level : values()) {
            if (level.name().equals(name.strip().toUpperCase(Locale.ROOT))) {
                return level;
            }
        }
        return null;
    }

    /** Whether the new schema must be able to read data written with the old one. */
    public boolean readsOlder() {
        return readsOlder;
    }

    /** Whether the old schema must be able to read data written with the new one. */
    public boolean isReadByOlder() {
        return isReadByOlder;
    }

    /** Whether the check applies to all earlier versions, not only the latest. */
    public boolean isTransitive() {
        return isTransitive;
    }
}

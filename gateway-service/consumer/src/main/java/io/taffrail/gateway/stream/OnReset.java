package io.taffrail.gateway.stream;

import org.jspecify.annotations.Nullable;

/** Where a subscriber continues if its position is before the log start or after the log end. */
public enum OnReset {
    EARLIEST,
    LATEST,
    CLOSE;

    public static @Nullable OnReset parse(String text) {
        return switch (text) {
            case "earliest" -> EARLIEST;
            case "latest" -> LATEST;
            case "close" -> CLOSE;
            default -> null;
        };
    }
}

package io.taffrail.gateway.stream;

import org.jspecify.annotations.Nullable;

/** What happens to a subscriber that was at the end and has fallen behind the shared ring. */
public enum OnSlow {
    /** It reads what it missed, at its own pace. */
    BLOCK,
    /** It continues at the end, and gets the number of skipped records. */
    SKIP,
    /** Its subscription ends. */
    CLOSE;

    public static @Nullable OnSlow parse(String text) {
        return switch (text) {
            case "block" -> BLOCK;
            case "skip" -> SKIP;
            case "close" -> CLOSE;
            default -> null;
        };
    }
}

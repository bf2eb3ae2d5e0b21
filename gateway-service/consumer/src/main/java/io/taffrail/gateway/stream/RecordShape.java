package io.taffrail.gateway.stream;

import org.jspecify.annotations.Nullable;

/** The structure of a record's JSON object. */
public enum RecordShape {
    /** Its position, timestamp, key, value and headers. */
    RECORD,
    /** A CloudEvent and nothing else. */
    EVENT,
    /** Its position with a nested CloudEvent, for frames that a client acknowledges by position. */
    PLACED_EVENT;

    /** Whether the format name selects CloudEvents; null for an unknown name. */
    public static @Nullable Boolean isCloudEvents(String format) {
        return switch (format) {
            case "cloudevents" -> true;
            case "records" -> false;
            default -> null;
        };
    }

    /**
     * The shape of events with that framing. On a WebSocket, each event includes its position in
     * the log.
     */
    public static RecordShape ofEvents(Framing framing) {
        return switch (framing) {
            case FRAME, ELEMENT, BATCHES -> PLACED_EVENT;
            case LINE, EVENT -> EVENT;
        };
    }
}

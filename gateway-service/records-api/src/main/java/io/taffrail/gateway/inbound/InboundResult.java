package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What became of one request to an inbound endpoint.
 *
 * @param deliveryId null unless the request was verified, like the event type
 * @param offset null unless the topic has the record, like the partition
 */
public record InboundResult(
        long timeMs,
        Outcome outcome,
        int status,
        String address,
        @Nullable String deliveryId,
        @Nullable String eventType,
        @Nullable Integer partition,
        @Nullable Long offset,
        @Nullable String reason) {

    private static final int TEXT_BYTES_MAX = 128;

    public enum Outcome {
        STORED,
        DUPLICATE,
        SETUP,
        UNAUTHORIZED,
        TOO_LARGE,
        THROTTLED,
        FAILED,

        /** No endpoint has the URL. */
        UNKNOWN;

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The start of a sender's text, without characters that would control a terminal. */
    public static @Nullable String shown(byte @Nullable [] text) {
        if (text == null) {
            return null;
        }
        char[] start =
                new String(text, 0, Math.min(text.length, TEXT_BYTES_MAX), UTF_8).toCharArray();
        for (int i = 0; i < start.length; i++) {
            start[i] = Character.isISOControl(start[i]) ? '?' : start[i];
        }
        return new String(start);
    }
}

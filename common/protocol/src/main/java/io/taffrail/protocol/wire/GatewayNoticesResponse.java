package io.taffrail.protocol.wire;

import java.util.List;

/** What a gateway has observed of its webhooks, inbound endpoints and uploads. */
public record GatewayNoticesResponse(List<Notice> notices) implements FieldMessage {

    /**
     * A problem with the fields of an alert, or its end. Of those with one id, the latest applies.
     *
     * @param type empty if the problem has ended
     */
    public record Notice(
            String id,
            long timeMs,
            String type,
            String subject,
            String summary,
            String effect,
            String advice) {

        /** How long a failure is reported if nothing ends it earlier. */
        public static final long KEPT_MS = 3_600_000;

        public static Notice ended(String id, long timeMs) {
            return new Notice(id, timeMs, "", "", "", "", "");
        }
    }
}

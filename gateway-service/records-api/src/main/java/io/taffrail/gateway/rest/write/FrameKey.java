package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.clusterclient.ProduceAcks;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.json.JsonFields;
import io.taffrail.gateway.json.JsonObject;
import io.taffrail.gateway.transaction.AtomicWrite;
import java.util.regex.Pattern;

/**
 * The idempotency key of a WebSocket frame. A frame counts as the equivalent POST, so either can
 * repeat the other.
 */
public final class FrameKey {

    public static final String FIELD = "idempotency_key";

    private static final Pattern TEXT = Pattern.compile("[ -~]{1,255}");

    private final RequestKey key;
    private final String path;

    /** All factories throw {@link IllegalArgumentException} for an invalid key. */
    private FrameKey(JsonObject field, String path, String query, byte[] body) {
        // Clients do not agree on the encoding of other characters in a header.
        if (!field.isString() || !TEXT.matcher(field.text()).matches()) {
            throw JsonFields.invalid(
                    field, "a string of 1 to 255 ASCII characters, such as a UUID");
        }
        try {
            this.key = RequestKey.ofPost(field.text(), path, query, body);
        } catch (ProblemException e) {
            throw new IllegalArgumentException(e.problem().detail(), e);
        }
        this.path = path;
    }

    /**
     * @param records a record object, or an array of them
     */
    public static FrameKey ofRecords(
            JsonObject field, String topic, ProduceAcks acks, byte[] records) {
        if (acks != ProduceAcks.ALL) {
            throw new IllegalArgumentException(FIELD + " requires acks=all: omit one of them");
        }
        return new FrameKey(field, "/topics/" + topic + "/records", "mode=record", records);
    }

    public static FrameKey ofTransaction(JsonObject field, byte[] body) {
        return new FrameKey(field, "/transactions", "", body);
    }

    /** Gives scheduled records the same ids in every attempt. */
    public AtomicWrite seeded(CallerAccess caller, AtomicWrite write) {
        return RequestDelays.seeded(key.seed(caller, path), write);
    }

    RequestKey key() {
        return key;
    }
}

package io.taffrail.gateway.rest.write;

import io.taffrail.gateway.access.CallerAccess;
import io.taffrail.gateway.access.TokenScope;
import io.taffrail.gateway.http.HttpCall;
import io.taffrail.gateway.http.Problem;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.gateway.idempotency.IdempotencyKey;
import io.taffrail.gateway.memory.HeldBytes;
import io.taffrail.gateway.produce.Delay;
import io.taffrail.protocol.records.KeyHash;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The {@code Idempotency-Key} of a request, and a fingerprint of its method, URL, body and
 * record-related HTTP headers. The key may be a quoted structured field string (RFC 9651), whose
 * parameters are ignored.
 */
public final class RequestKey {

    static final String HEADER = "Idempotency-Key";

    private static final int CHARS_MAX = 255;
    private static final int PART_BYTES = 16 * 1024;
    private static final String CLIENT_ID = "kafka-client-id";
    private static final String STRING = "\"((?:[^\"\\\\]++|\\\\[\"\\\\])*+)\"";
    private static final Pattern QUOTED =
            Pattern.compile(
                    STRING + "(?:; *[a-z*][a-z0-9_.*-]*+(?:=(?:" + STRING + "|[^;,\"\\s]++))?+)*+");
    private static final Pattern ESCAPED = Pattern.compile("\\\\([\"\\\\])");

    private final String text;
    private final MessageDigest fingerprint = IdempotencyKey.digest();

    /** Null if the key belongs to the caller. */
    private final @Nullable String owner;

    private RequestKey(String text, @Nullable String owner) {
        this.text = text;
        this.owner = owner;
    }

    /**
     * The key of an inbound delivery. It has no fingerprint, because a sender can change the body
     * of a retry, and it does not depend on the endpoint's creator, who can change too.
     */
    public static RequestKey ofDelivery(String endpointPath, byte[] deliveryId) {
        return new RequestKey(new String(deliveryId, StandardCharsets.ISO_8859_1), endpointPath);
    }

    /**
     * The key of a WebSocket frame, with the fingerprint of the POST that would send it as JSON.
     */
    static RequestKey ofPost(String value, String path, String query, byte[] body) {
        var key = new RequestKey(text(value.strip()), null);
        List.of("POST", path, query, "application/json")
                .forEach(each -> update(key.fingerprint, each));
        key.update(body);
        return key;
    }

    /** Null if the request has no key. */
    public static @Nullable RequestKey of(HttpCall call) {
        if (!isIn(call)) {
            return null;
        }
        List<String> values = Collections.list(call.request().getHeaders(HEADER));
        if (values.size() > 1) {
            throw bad("was sent " + values.size() + " times: send it once");
        }
        var key = new RequestKey(text(values.getFirst().strip()), null);
        key.fingerprintRequest(call);
        return key;
    }

    public static boolean isIn(HttpCall call) {
        return call.header(HEADER) != null;
    }

    private static String text(String value) {
        String text = value;
        if (value.startsWith("\"")) {
            var quoted = QUOTED.matcher(value);
            if (!quoted.matches()) {
                throw bad("is not a valid quoted string: close the quote, or omit the quotes");
            }
            text = ESCAPED.matcher(quoted.group(1)).replaceAll("$1");
        }
        if (text.isEmpty() || text.length() > CHARS_MAX) {
            throw bad(
                    "has "
                            + text.length()
                            + " characters: use 1 to "
                            + CHARS_MAX
                            + ", such as a UUID for each request");
        }
        return text;
    }

    private static ProblemException bad(String what) {
        return new ProblemException(Problem.badRequest(HEADER + " " + what));
    }

    private void fingerprintRequest(HttpCall call) {
        String query = call.request().getQueryString();
        update(fingerprint, call.method());
        update(fingerprint, call.path());
        update(fingerprint, query == null ? "" : query);
        update(fingerprint, call.mediaType());
        var headers = new TreeMap<String, List<String>>();
        for (String name : Collections.list(call.request().getHeaderNames())) {
            String lower = name.toLowerCase(Locale.ROOT);
            boolean isOfRecord =
                    lower.startsWith("ce-")
                            || Delay.Names.HEADERS.contains(lower)
                            || lower.startsWith("kafka-") && !lower.equals(CLIENT_ID);
            if (isOfRecord) {
                headers.put(lower, Collections.list(call.request().getHeaders(name)));
            }
        }
        headers.forEach((name, values) -> {
            update(fingerprint, name);
            values.forEach(value -> update(fingerprint, value));
        });
        if (KeySource.of(call) instanceof KeySource key && key.source().isHeader()) {
            byte[] value = key.source().read(call::header, null);
            update(
                    fingerprint,
                    value == null ? "" : new String(value, StandardCharsets.ISO_8859_1));
        }
    }

    /** Hashes the length too, so that different splits of the same text have different hashes. */
    private static void update(MessageDigest digest, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, bytes.length));
        digest.update(bytes);
    }

    /** Adds the whole body to the fingerprint. */
    public void update(byte[] body) {
        fingerprint.update(body);
    }

    void update(HeldBytes body) {
        byte[] part = new byte[(int) Math.min(body.size(), PART_BYTES)];
        for (long at = 0; at < body.size(); at += part.length) {
            int length = (int) Math.min(part.length, body.size() - at);
            body.copy(at, part, 0, length);
            fingerprint.update(part, 0, length);
        }
    }

    /**
     * The hashes of a request.
     *
     * @param scoped the one that is stored
     * @param legacy only looked up, in the stored keys of an older cluster; often identical
     */
    record Hashes(IdempotencyKey scoped, IdempotencyKey legacy) {}

    /**
     * Call once, after adding the body. The same text is a different key for a different or
     * recreated topic.
     */
    Hashes finish(CallerAccess caller, String scope) {
        KeyHash request = IdempotencyKey.hash(fingerprint);
        return new Hashes(
                new IdempotencyKey(key(caller, scope, caller.scope()), request),
                new IdempotencyKey(key(caller, scope, null), request));
    }

    /**
     * The variant for a transaction. With several topics, their ids are part of the fingerprint
     * instead of the key: under a new key, a retry would write twice to the topics that were not
     * recreated.
     *
     * @param topicIds the ids of the topics that it writes to
     */
    Hashes finish(CallerAccess caller, List<String> topicIds) {
        KeyHash request = IdempotencyKey.hash(fingerprint);
        MessageDigest withTopics = IdempotencyKey.digest();
        withTopics.update(
                ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(request.high())
                        .putLong(request.low())
                        .array());
        topicIds.forEach(id -> update(withTopics, id));
        String scope = topicIds.size() == 1 ? "transaction " + topicIds.getFirst() : "transaction";
        return new Hashes(
                new IdempotencyKey(
                        key(caller, scope, caller.scope()), IdempotencyKey.hash(withTopics)),
                new IdempotencyKey(key(caller, "", null), request));
    }

    /** The same for each retry of the request, and for no other caller or key. */
    UUID seed(CallerAccess caller, String path) {
        KeyHash hash = key(caller, "seed " + path, caller.scope());
        return new UUID(hash.high(), hash.low());
    }

    private KeyHash key(CallerAccess caller, String scope, @Nullable TokenScope token) {
        MessageDigest key = IdempotencyKey.digest();
        update(key, owner != null ? owner : caller.caller().principal().toString());
        update(key, scope);
        update(key, text);
        if (token != null) {
            // Not the token's id: a retry may come with a renewed token.
            update(
                    key,
                    token.key() == null
                            ? ""
                            : (token.isPrefix() ? "prefix " : "key ") + token.key());
        }
        return IdempotencyKey.hash(key);
    }
}

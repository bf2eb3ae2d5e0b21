package io.taffrail.gateway.inbound;

import io.taffrail.gateway.filter.FieldSource;
import io.taffrail.gateway.filter.HeaderNames;
import io.taffrail.kernel.access.InboundEndpoint;
import io.taffrail.kernel.access.Webhook.Secret;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The validated settings of an inbound endpoint.
 *
 * @param settings the user's, and those of the sender's row that they do not replace
 * @param signature null if the request has the secret itself
 * @param rateMax deliveries per second at each gateway
 */
public record InboundConfig(
        Sender sender,
        Map<String, String> settings,
        @Nullable Signature signature,
        @Nullable FieldSource idFrom,
        @Nullable FieldSource typeFrom,
        @Nullable FieldSource keyFrom,
        List<String> keptHeaders,
        int rateMax) {

    public static final String SENDER = "sender";
    public static final String KEEP_HEADERS = "keep_headers";
    public static final String RATE_MAX = "rate_max";
    public static final String TYPE_HEADER = "event-type";
    public static final String ID_HEADER = "delivery-id";

    public static final String PUBLIC_URL = "public_url";

    /** The header that has the secret itself. */
    private static final String TOKEN_HEADER = "token_header";

    /** The pointer to an array whose elements are stored as separate events; empty for the body. */
    static final String EVENTS_FROM = "events_from";

    /**
     * An event is a retry if its content is the same, apart from the value at this pointer, if any.
     */
    static final String SAME_CONTENT_EXCEPT = "same_content_except";

    /** The settings that users neither set nor see. */
    public static final Set<String> OF_ROWS =
            Set.of(
                    TOKEN_HEADER,
                    EVENTS_FROM,
                    SAME_CONTENT_EXCEPT,
                    "signature_from",
                    "timestamp_from",
                    "timestamp_age");

    private static final String ID_FROM = "id_from";
    private static final List<String> OF_EVERY_SENDER =
            List.of(
                    SENDER,
                    "type_from",
                    "key_from",
                    KEEP_HEADERS,
                    RATE_MAX,
                    InboundEndpoint.PAUSED);

    private static final int RATE_DEFAULT = 1_000;
    private static final int RATE_LIMIT = 1_000_000;
    private static final int VALUE_CHARS_MAX = 1_024;
    private static final int SECRET_BYTES = 32;
    private static final Pattern URL_SECRET = Pattern.compile("[A-Za-z0-9._~-]{16,}");

    /**
     * @throws IllegalArgumentException if a setting is unknown or invalid
     */
    public static InboundConfig parse(Map<String, String> own) {
        Sender sender = Sender.parse(own.get(SENDER));
        List<String> known = namesOf(sender);
        own.forEach((name, value) -> {
            if (!known.contains(name)) {
                throw new IllegalArgumentException(
                        "sender %s has no setting '%s': use %s"
                                .formatted(sender.label(), name, String.join(", ", known)));
            }
            if (value.length() > VALUE_CHARS_MAX) {
                throw new IllegalArgumentException(
                        "%s has %d characters: use at most %d"
                                .formatted(name, value.length(), VALUE_CHARS_MAX));
            }
        });
        String paused = own.getOrDefault(InboundEndpoint.PAUSED, "false");
        if (!List.of("true", "false", InboundEndpoint.FOR_STANDBY).contains(paused)) {
            throw new IllegalArgumentException(
                    "paused is '%s': use true or false".formatted(paused));
        }
        Map<String, String> all = new TreeMap<>(sender.settings());
        all.putAll(own);
        if (own.get(PUBLIC_URL) instanceof String url && !url.matches("https?://[^\\s?#]+")) {
            throw new IllegalArgumentException(
                    "public_url is '%s': use the URL that the sender has, without its query, or its start, such as https://hooks.example.com"
                            .formatted(url));
        }
        if (all.get(TOKEN_HEADER) instanceof String header
                && own.values().stream()
                        .anyMatch(value -> value.toLowerCase(Locale.ROOT).contains(header))) {
            throw new IllegalArgumentException(
                    "%s would store a credential: use another header".formatted(header));
        }
        FieldSource idFrom = source(all, ID_FROM);
        return new InboundConfig(
                sender,
                all,
                sender == Sender.HMAC
                                || all.containsKey("signature_header")
                                || all.containsKey("signature_from")
                        ? new Signature(sender, all, idFrom)
                        : null,
                idFrom,
                source(all, "type_from"),
                source(all, "key_from"),
                keptHeaders(all),
                rate(all.get(RATE_MAX)));
    }

    private static List<String> namesOf(Sender sender) {
        List<String> names = new ArrayList<>(OF_EVERY_SENDER);
        if (sender == Sender.URL || sender == Sender.HMAC) {
            names.add(ID_FROM);
        }
        if (sender.settings().getOrDefault("signed_content", "").contains("{url}")) {
            names.add(PUBLIC_URL);
        }
        if (sender == Sender.HMAC) {
            names.addAll(Signature.SETTINGS);
        }
        return names;
    }

    public @Nullable String tokenHeader() {
        return settings.get(TOKEN_HEADER);
    }

    public boolean hasSecretInUrl() {
        return signature == null && tokenHeader() == null;
    }

    public boolean recognizesRetries() {
        return idFrom != null || settings.containsKey(SAME_CONTENT_EXCEPT);
    }

    static @Nullable FieldSource source(Map<String, String> settings, String name) {
        String text = settings.get(name);
        return text == null ? null : FieldSource.parse(name, text);
    }

    private static List<String> keptHeaders(Map<String, String> settings) {
        List<String> names =
                HeaderNames.list(KEEP_HEADERS, settings.getOrDefault(KEEP_HEADERS, ""));
        for (String name : List.of(TYPE_HEADER, ID_HEADER)) {
            if (names.contains(name)) {
                throw new IllegalArgumentException(
                        "keep_headers has %1$s, which the endpoint sets itself: use header:%1$s in type_from or id_from"
                                .formatted(name));
            }
        }
        return names;
    }

    private static int rate(@Nullable String text) {
        if (text == null) {
            return RATE_DEFAULT;
        }
        int rate = text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
        if (rate < 1 || rate > RATE_LIMIT) {
            throw new IllegalArgumentException(
                    "rate_max is '%s': use 1 to %d".formatted(text, RATE_LIMIT));
        }
        return rate;
    }

    /**
     * @throws IllegalArgumentException if the secret is invalid; the message does not contain it
     */
    public Secret secret(String text) {
        if (text.isEmpty() || text.length() > VALUE_CHARS_MAX || !text.equals(text.strip())) {
            throw new IllegalArgumentException(
                    "the secret is invalid: use 1 to %d characters, without whitespace at either end"
                            .formatted(VALUE_CHARS_MAX));
        }
        if (signature != null) {
            signature.validate(text);
        } else if (hasSecretInUrl() && !URL_SECRET.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "the secret is invalid in a URL: use at least 16 letters, digits, '.', '_', '~' and '-', or omit it");
        }
        return new Secret(text, Long.MAX_VALUE);
    }

    /** Hexadecimal digits are valid in a URL, and in every encoding of a secret. */
    public Secret generateSecret(RandomGenerator random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return secret(HexFormat.of().formatHex(bytes));
    }
}

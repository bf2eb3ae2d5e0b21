package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.FieldSource;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * What senders expect in response to their events, and to the requests with which they test a URL.
 * Pure.
 */
public record SenderResponse(int status, String mediaType, String body) {

    /** Slack would show a body to the user of a slash command, and Twilio would send it. */
    public static final SenderResponse EMPTY = text("");

    private static final String JSON = "application/json";
    private static final SenderResponse NO_CONTENT = new SenderResponse(204, JSON, "");

    /** Events are often larger, and need not be parsed for this. */
    private static final int SETUP_BYTES_MAX = 16 << 10;

    private static SenderResponse text(String body) {
        return new SenderResponse(200, "text/plain", body);
    }

    private static SenderResponse json(Map<String, ?> fields) {
        return new SenderResponse(200, JSON, JsonMapper.shared().writeValueAsString(fields));
    }

    /** An application responds to an interaction of Discord with a request of its own. */
    public static SenderResponse toEvents(Sender sender, byte[] body) {
        if (sender != Sender.DISCORD) {
            return EMPTY;
        }
        return field(FieldSource.json(body), "/event/type").isEmpty()
                ? new SenderResponse(202, JSON, "")
                : NO_CONTENT;
    }

    /**
     * The response to GET, which no sender signs. Meta's challenge changes nothing, so any verify
     * token will do.
     */
    public static SenderResponse toCheck(Sender sender, @Nullable String query) {
        // Twilio can be set to send its events with GET, and must not take them for stored.
        if (sender == Sender.TWILIO) {
            return new SenderResponse(405, "text/plain", "Set this webhook's method to POST.\n");
        }
        String challenge = parameter(query, "hub.challenge");
        return text(
                sender == Sender.META && challenge.matches("[\\w-]{1,256}")
                        ? challenge
                        : "This URL accepts POST requests.\n");
    }

    /**
     * Null unless the verified request only tests the URL.
     *
     * @param secret the one that has verified it
     */
    public static @Nullable SenderResponse toSetup(
            Sender sender, @Nullable String query, byte[] body, String secret) {
        if (body.length > SETUP_BYTES_MAX) {
            return null;
        }
        return switch (sender) {
            case SLACK -> ofSlack(body, FieldSource.json(body));
            case ZOOM -> ofZoom(FieldSource.json(body), secret);
            case DISCORD -> ofDiscord(FieldSource.json(body));
            case EVENT_GRID -> ofEventGrid(FieldSource.json(body));
            case MICROSOFT_GRAPH ->
                    parameter(query, "validationToken").isEmpty()
                            ? null
                            : text(parameter(query, "validationToken"));
            default -> null;
        };
    }

    /** Whether the body is the form with which Slack tests the certificate of a URL. */
    public static boolean isSlacksCheck(byte[] body) {
        return ("&" + new String(body, ISO_8859_1) + "&").contains("&ssl_check=1&");
    }

    private static @Nullable SenderResponse ofSlack(byte[] body, byte @Nullable [] json) {
        if (json == null) {
            return isSlacksCheck(body) ? EMPTY : null;
        }
        return field(json, "/type").equals("url_verification")
                ? text(field(json, "/challenge"))
                : null;
    }

    private static @Nullable SenderResponse ofZoom(byte @Nullable [] json, String secret) {
        if (!field(json, "/event").equals("endpoint.url_validation")) {
            return null;
        }
        String token = field(json, "/payload/plainToken");
        try {
            byte[] hash =
                    SignatureScheme.mac("HmacSHA256", secret.getBytes(UTF_8))
                            .doFinal(token.getBytes(UTF_8));
            return json(
                    Map.of("plainToken", token, "encryptedToken", HexFormat.of().formatHex(hash)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support HmacSHA256", e);
        }
    }

    /** Type 1 is an event among webhook events, and a ping among interactions. */
    private static @Nullable SenderResponse ofDiscord(byte @Nullable [] json) {
        return switch (field(json, "/type")) {
            case "0" -> NO_CONTENT;
            case "1" -> field(json, "/event/type").isEmpty() ? json(Map.of("type", 1)) : null;
            default -> null;
        };
    }

    private static @Nullable SenderResponse ofEventGrid(byte @Nullable [] json) {
        return field(json, "/0/eventType").equals("Microsoft.EventGrid.SubscriptionValidationEvent")
                        && field(json, "/1/id").isEmpty()
                ? json(Map.of("validationResponse", field(json, "/0/data/validationCode")))
                : null;
    }

    /** Empty if there is none. */
    private static String field(byte @Nullable [] json, String pointer) {
        byte[] value = FieldSource.parse("field", pointer).read(_ -> null, json);
        return value == null ? "" : new String(value, UTF_8);
    }

    /** Empty if there is none, or if it is malformed. */
    private static String parameter(@Nullable String query, String name) {
        try {
            return Stream.of(Objects.requireNonNullElse(query, "").split("&"))
                    .filter(part -> part.startsWith(name + "="))
                    .map(part -> URLDecoder.decode(part.substring(name.length() + 1), UTF_8))
                    .findFirst()
                    .orElse("");
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}

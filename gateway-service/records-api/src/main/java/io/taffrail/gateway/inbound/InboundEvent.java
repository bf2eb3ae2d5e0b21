package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.FieldSource;
import java.net.URLDecoder;
import java.util.Arrays;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a verified request is about. A value that the request lacks is null, because rejecting it
 * would lose an event that no sender can correct.
 *
 * @param setupResponse null unless the request only tests the URL
 */
public record InboundEvent(
        byte @Nullable [] id,
        byte @Nullable [] type,
        byte @Nullable [] key,
        byte @Nullable [] setupResponse) {

    private static final String FORM_FIELD = "payload=";
    private static final FieldSource SLACK_TYPE = FieldSource.parse("type", "/type");
    private static final FieldSource SLACK_CHALLENGE = FieldSource.parse("challenge", "/challenge");

    /**
     * @param headers returns a header by its name, decoded as Latin-1
     */
    public static InboundEvent of(
            InboundConfig config, Function<String, @Nullable String> headers, byte[] body) {
        boolean needsJson =
                Stream.of(config.idFrom(), config.typeFrom(), config.keyFrom())
                        .anyMatch(source -> source != null && !source.isHeader());
        byte[] json = needsJson ? FieldSource.json(payload(body)) : null;
        byte[] type = read(config.typeFrom(), headers, json);
        boolean isSlack = config.sender() == Sender.SLACK;
        return new InboundEvent(
                read(config.idFrom(), headers, json),
                // Slack's interactions and notices are not wrapped in an event.
                isSlack && type == null ? read(SLACK_TYPE, headers, json) : type,
                read(config.keyFrom(), headers, json),
                isSlack ? slackSetup(body, json) : null);
    }

    private static byte @Nullable [] read(
            @Nullable FieldSource source,
            Function<String, @Nullable String> headers,
            byte @Nullable [] json) {
        byte[] value = source == null ? null : source.read(headers, json);
        return value == null || value.length == 0 ? null : value;
    }

    /** By default, GitHub sends its JSON in a form field, and so does Slack for interactions. */
    private static byte[] payload(byte[] body) {
        if (!new String(body, 0, Math.min(body.length, FORM_FIELD.length()), ISO_8859_1)
                .equals(FORM_FIELD)) {
            return body;
        }
        String field = new String(body, ISO_8859_1).substring(FORM_FIELD.length()).split("&", 2)[0];
        try {
            return URLDecoder.decode(field, ISO_8859_1).getBytes(ISO_8859_1);
        } catch (IllegalArgumentException notAForm) {
            return body;
        }
    }

    /** Whether the body is the form with which Slack tests the certificate of a URL. */
    public static boolean isSlacksCheck(byte[] body) {
        return ("&" + new String(body, ISO_8859_1) + "&").contains("&ssl_check=1&");
    }

    private static byte @Nullable [] slackSetup(byte[] body, byte @Nullable [] json) {
        if (json == null) {
            return isSlacksCheck(body) ? new byte[0] : null;
        }
        return Arrays.equals(SLACK_TYPE.read(_ -> null, json), "url_verification".getBytes(UTF_8))
                ? SLACK_CHALLENGE.read(_ -> null, json)
                : null;
    }

    /** The settings whose values the request lacks, as a sentence; null if it has all. */
    public @Nullable String omissions(InboundConfig config) {
        if (id == null && config.idFrom() != null) {
            return "no delivery id was found at %s, so a retry would be stored again"
                    .formatted(config.idFrom());
        }
        return key == null && config.keyFrom() != null
                ? "no key was found at %s, so the record has none".formatted(config.keyFrom())
                : null;
    }
}

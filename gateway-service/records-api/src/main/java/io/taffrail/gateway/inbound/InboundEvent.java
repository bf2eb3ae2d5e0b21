package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.FieldSource;
import io.taffrail.gateway.idempotency.IdempotencyKey;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One event of a verified request. A value that it lacks is null, because rejecting it would lose
 * an event that no sender can correct.
 *
 * @param element its part of the body; null if it is the whole body
 * @param identity what a retry has in common with it
 * @param validationTokens the JSON array with which Microsoft Graph proves the origin of all
 *     elements
 */
public record InboundEvent(
        byte @Nullable [] element,
        byte @Nullable [] id,
        byte @Nullable [] identity,
        byte @Nullable [] type,
        byte @Nullable [] key,
        byte @Nullable [] validationTokens) {

    /** Every element repeats the tokens, so a request with more is stored whole. */
    private static final int TOKEN_BYTES_MAX = 16 << 10;

    private static final String FORM_FIELD = "payload=";
    private static final FieldSource OUTER_TYPE = FieldSource.parse("type", "/type");
    private static final Pattern INDEX = Pattern.compile("/\\d+(?=/|$)");

    /**
     * At least one.
     *
     * @param headers returns a header by its name, decoded as Latin-1
     */
    public static Stream<InboundEvent> allOf(
            InboundConfig config, Function<String, @Nullable String> headers, byte[] body) {
        String array = config.settings().get(InboundConfig.EVENTS_FROM);
        boolean needsJson =
                array != null
                        || Stream.of(config.idFrom(), config.typeFrom(), config.keyFrom())
                                .anyMatch(source -> source != null && !source.isHeader());
        byte[] json = needsJson ? FieldSource.json(payload(body)) : null;
        byte[] tokens =
                json != null && config.sender() == Sender.MICROSOFT_GRAPH
                        ? validationTokens(json)
                        : null;
        return array == null
                        || json == null
                        || (tokens != null && tokens.length > TOKEN_BYTES_MAX)
                        || FieldSource.elements(array, json).findAny().isEmpty()
                ? Stream.of(of(config, headers, null, body, json, null))
                : FieldSource.elements(array, json)
                        .map(element -> of(config, headers, element, element, element, tokens));
    }

    private static byte @Nullable [] validationTokens(byte[] json) {
        String tokens =
                FieldSource.elements("/validationTokens", json)
                        .limit(TOKEN_BYTES_MAX)
                        .map(each -> new String(each, UTF_8))
                        .collect(Collectors.joining(","));
        return tokens.isEmpty() ? null : ("[" + tokens + "]").getBytes(UTF_8);
    }

    /** What is known about a request whose body is rejected. */
    public static InboundEvent ofHeaders(
            InboundConfig config, Function<String, @Nullable String> headers) {
        return new InboundEvent(
                null,
                read(config.idFrom(), headers, null),
                null,
                read(config.typeFrom(), headers, null),
                null,
                null);
    }

    private static InboundEvent of(
            InboundConfig config,
            Function<String, @Nullable String> headers,
            byte @Nullable [] element,
            byte[] content,
            byte @Nullable [] json,
            byte @Nullable [] tokens) {
        byte[] id = read(config.idFrom(), headers, json);
        byte[] identity = identity(config, id, content, json);
        byte[] type = read(config.typeFrom(), headers, json);
        // Slack's and Discord's interactions are not wrapped in an event, and Event Grid also sends
        // CloudEvents.
        if (type == null
                && List.of(Sender.SLACK, Sender.DISCORD, Sender.EVENT_GRID)
                        .contains(config.sender())) {
            type = read(OUTER_TYPE, headers, json);
        }
        return new InboundEvent(
                element,
                id == null ? identity : id,
                identity,
                type,
                read(config.keyFrom(), headers, json),
                tokens);
    }

    private static byte @Nullable [] identity(
            InboundConfig config, byte @Nullable [] id, byte[] content, byte @Nullable [] json) {
        if (id == null && config.idFrom() != null) {
            return null;
        }
        if (config.settings().get(InboundConfig.SAME_CONTENT_EXCEPT) instanceof String varying) {
            return hash(
                    Stream.of(
                            varying.isEmpty() || json == null
                                    ? content
                                    : FieldSource.parse("retry", varying).without(json)));
        }
        // The id of one element does not identify an array, to which a retry can add others.
        String source = String.valueOf(config.idFrom());
        return json == null
                        || !source.startsWith("/")
                        || idsAt(source, json).skip(1).findAny().isEmpty()
                ? id
                : hash(idsAt(source, json));
    }

    /**
     * The values at the pointer, with every index of each array on its way. An element without one
     * counts whole.
     */
    private static Stream<byte[]> idsAt(String pointer, byte[] json) {
        Matcher index = INDEX.matcher(pointer);
        while (index.find()) {
            String array = pointer.substring(0, index.start());
            String rest = pointer.substring(index.end());
            if (FieldSource.elements(array, json).findAny().isPresent()) {
                return FieldSource.elements(array, json).flatMap(element -> idsAt(rest, element));
            }
        }
        byte[] id =
                pointer.isEmpty()
                        ? null
                        : read(FieldSource.parse("id_from", pointer), _ -> null, json);
        return Stream.of(Objects.requireNonNullElse(id, json));
    }

    private static byte[] hash(Stream<byte[]> parts) {
        MessageDigest digest = IdempotencyKey.digest();
        parts.forEach(part -> {
            digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, part.length));
            digest.update(part);
        });
        return HexFormat.of().formatHex(digest.digest(), 0, 16).getBytes(UTF_8);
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

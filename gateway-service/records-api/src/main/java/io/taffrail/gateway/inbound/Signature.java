package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.FieldSource;
import io.taffrail.gateway.filter.HeaderNames;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.kernel.access.Webhook.Secret;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/** Verifies the HMAC with which a sender signs its requests. Immutable. */
public final class Signature {

    static final List<String> SETTINGS =
            List.of(
                    "signature_header",
                    "signature_prefix",
                    "signature_algorithm",
                    "signature_encoding",
                    "secret_encoding",
                    "signed_content",
                    "timestamp_header",
                    "timestamp_prefix");

    /** What the senders' own libraries allow. */
    private static final long TOLERANCE_S = 300;

    /** A larger timestamp is in milliseconds. */
    private static final long SECONDS_MAX = 99_999_999_999L;

    private static final String BODY = "{body}";
    private static final String ID = "{id}";
    private static final String TIMESTAMP = "{timestamp}";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^}]*}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");

    private final Element signatures;
    private final @Nullable Element timestamp;
    private final @Nullable FieldSource id;
    private final String algorithm;
    private final String encoding;
    private final String secretEncoding;
    private final List<String> content;

    /**
     * The values that follow a prefix in a header, such as those of v1 in {@code t=1,v1=a,v1=b}.
     */
    private record Element(String header, String prefix, Pattern pattern) {

        static @Nullable Element of(Map<String, String> settings, String kind) {
            String header = settings.get(kind + "_header");
            String prefix = settings.getOrDefault(kind + "_prefix", "");
            return header == null
                    ? null
                    : new Element(
                            HeaderNames.valid(kind + "_header", header),
                            prefix,
                            Pattern.compile("(?<![^ ,;])" + Pattern.quote(prefix) + "([^ ,;]++)"));
        }

        List<String> values(Function<String, @Nullable String> headers) throws Unverified {
            String text = headers.apply(header);
            if (text == null) {
                throw new Unverified(
                        "the request has no %s header: check that the endpoint is for this sender, and that the sender has a secret"
                                .formatted(header));
            }
            List<String> values =
                    pattern.matcher(text).results().map(each -> each.group(1)).toList();
            if (values.isEmpty()) {
                throw new Unverified(
                        "the %s header has no value that starts with '%s'"
                                .formatted(header, prefix));
            }
            return values;
        }
    }

    /** What the headers of a request say that the sender has signed. */
    public record Claim(List<byte[]> signatures, String timestamp, byte[] id) {}

    /**
     * @throws IllegalArgumentException if a setting is invalid
     */
    Signature(Map<String, String> settings, @Nullable FieldSource idFrom) {
        Element given = Element.of(settings, "signature");
        if (given == null) {
            throw new IllegalArgumentException(
                    "signature_header is missing: name the header that has the signature");
        }
        this.signatures = given;
        this.timestamp = Element.of(settings, "timestamp");
        this.algorithm =
                "Hmac"
                        + choice(settings, "signature_algorithm", "sha256", "sha1", "sha512")
                                .toUpperCase(Locale.ROOT);
        this.encoding = choice(settings, "signature_encoding", "hex", "base64");
        this.secretEncoding = choice(settings, "secret_encoding", "text", "hex", "base64");
        this.content = parts(settings.getOrDefault("signed_content", BODY));
        this.id = content.contains(ID) ? idFrom : null;
        if (content.contains(ID) && (idFrom == null || !idFrom.isHeader())) {
            throw new IllegalArgumentException(
                    "signed_content has {id}: set id_from to header:NAME");
        }
        if (content.contains(TIMESTAMP) == (timestamp == null)) {
            throw new IllegalArgumentException(
                    "only a signed timestamp can be checked: use both timestamp_header and {timestamp} in signed_content, or neither");
        }
    }

    /** The first choice is the default. */
    private static String choice(Map<String, String> settings, String name, String... choices) {
        String value = settings.getOrDefault(name, choices[0]);
        if (!List.of(choices).contains(value)) {
            throw new IllegalArgumentException(
                    "%s is '%s': use one of %s".formatted(name, value, String.join(", ", choices)));
        }
        return value;
    }

    private static List<String> parts(String template) {
        List<String> parts = List.of(PLACEHOLDER.splitWithDelimiters(template, 0));
        boolean hasUnknown =
                parts.stream()
                        .anyMatch(part ->
                                PLACEHOLDER.matcher(part).matches()
                                        && !List.of(BODY, ID, TIMESTAMP).contains(part));
        if (hasUnknown || Collections.frequency(parts, BODY) != 1) {
            throw new IllegalArgumentException(
                    "signed_content is '%s': use text with one {body}, and optionally {timestamp} and {id}"
                            .formatted(template));
        }
        return parts;
    }

    /**
     * @throws IllegalArgumentException if the secret is invalid; the message does not contain it
     */
    byte[] key(String secret) {
        byte[] key =
                secretEncoding.equals("text")
                        ? secret.getBytes(UTF_8)
                        : decode(
                                secretEncoding,
                                secret.startsWith("whsec_")
                                        ? secret.substring("whsec_".length())
                                        : secret);
        if (key == null || key.length == 0) {
            throw new IllegalArgumentException(
                    "the secret is not in %s: copy it from the sender again"
                            .formatted(secretEncoding));
        }
        return key;
    }

    private static byte @Nullable [] decode(String encoding, String text) {
        if (encoding.equals("base64")) {
            return LenientBase64.decode(text);
        }
        return text.length() % 2 == 0 && text.chars().allMatch(HexFormat::isHexDigit)
                ? HexFormat.of().parseHex(text)
                : null;
    }

    /**
     * Checks everything that does not need the body.
     *
     * @param headers returns a header by its name, decoded as Latin-1
     */
    public Claim claim(Function<String, @Nullable String> headers, long nowMs) throws Unverified {
        List<byte[]> decoded =
                signatures.values(headers).stream()
                        .flatMap(each -> Stream.ofNullable(decode(encoding, each)))
                        .toList();
        if (decoded.isEmpty()) {
            throw new Unverified(
                    "the signature in %s is not in %s".formatted(signatures.header(), encoding));
        }
        byte[] signedId = id == null ? new byte[0] : id.read(headers, null);
        if (signedId == null) {
            throw new Unverified("the request lacks " + id + ", which is signed");
        }
        return new Claim(
                decoded,
                timestamp == null ? "" : fresh(timestamp.values(headers).getFirst(), nowMs),
                signedId);
    }

    private static String fresh(String timestamp, long nowMs) throws Unverified {
        if (!NUMBER.matcher(timestamp).matches()) {
            throw new Unverified("the signature's timestamp is not a Unix time");
        }
        long number = Long.parseLong(timestamp);
        long ageS = nowMs / 1_000 - (number > SECONDS_MAX ? number / 1_000 : number);
        if (Math.abs(ageS) > TOLERANCE_S) {
            throw new Unverified(
                    "the signature's timestamp is %d seconds %s, but the limit is %d: sign each attempt again, and check both clocks"
                            .formatted(
                                    Math.abs(ageS),
                                    ageS > 0 ? "old" : "in the future",
                                    TOLERANCE_S));
        }
        return timestamp;
    }

    /** Returns only if one of the signatures was made with one of the secrets. */
    public void verify(Claim claim, byte[] body, List<Secret> secrets) throws Unverified {
        for (Secret secret : secrets) {
            byte[] expected = sign(claim, body, secret);
            if (claim.signatures().stream()
                    .anyMatch(each -> MessageDigest.isEqual(expected, each))) {
                return;
            }
        }
        throw new Unverified(
                "the signature does not match: check that the sender and the endpoint have the same secret, and that no proxy changes the body");
    }

    private byte[] sign(Claim claim, byte[] body, Secret secret) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key(secret.text()), algorithm));
            for (String part : content) {
                mac.update(
                        switch (part) {
                            case BODY -> body;
                            case ID -> claim.id();
                            case TIMESTAMP -> claim.timestamp().getBytes(UTF_8);
                            default -> part.getBytes(UTF_8);
                        });
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + algorithm, e);
        }
    }
}

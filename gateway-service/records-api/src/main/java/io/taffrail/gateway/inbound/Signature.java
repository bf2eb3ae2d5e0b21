package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.filter.FieldSource;
import io.taffrail.gateway.filter.HeaderNames;
import io.taffrail.gateway.json.LenientBase64;
import io.taffrail.kernel.access.Webhook.Secret;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Verifies how a sender signs its requests. Immutable. */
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
    private static final String URL = "{url}";
    private static final String FORM = "{form}";
    private static final String ID = "{id}";
    private static final String TIMESTAMP = "{timestamp}";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\{[^}]*}");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,15}");

    /** Mailgun also signs the events of a subaccount with its parent's key. */
    private static final FieldSource PARENT_SIGNATURE =
            FieldSource.parse("signature", "/signature/parent-signature");

    private static final int PART_BYTES = 16 << 10;

    private final @Nullable Element signatures;
    private final @Nullable FieldSource signatureInBody;
    private final @Nullable FieldSource timestampInBody;
    private final long ageMaxS;
    private final @Nullable Element timestamp;
    private final @Nullable FieldSource id;
    private final SignatureScheme scheme;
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
    Signature(Sender sender, Map<String, String> settings, @Nullable FieldSource idFrom) {
        this.signatureInBody = InboundConfig.source(settings, "signature_from");
        this.timestampInBody = InboundConfig.source(settings, "timestamp_from");
        // These senders do not promise to sign a retry again.
        this.ageMaxS =
                TOLERANCE_S
                        + (settings.containsKey("timestamp_age")
                                ? sender.retryPeriodMs() / 1_000
                                : 0);
        Element given = Element.of(settings, "signature");
        if (given == null && signatureInBody == null) {
            throw new IllegalArgumentException(
                    "signature_header is missing: name the header that has the signature");
        }
        this.signatures = given;
        this.timestamp = Element.of(settings, "timestamp");
        this.scheme =
                SignatureScheme.of(
                        sender == Sender.HMAC
                                ? choice(
                                        settings, "signature_algorithm", "sha256", "sha1", "sha512")
                                : settings.getOrDefault("signature_algorithm", "sha256"));
        this.encoding = choice(settings, "signature_encoding", "hex", "base64");
        this.secretEncoding = choice(settings, "secret_encoding", "text", "hex", "base64");
        this.content = parts(settings.getOrDefault("signed_content", BODY), sender == Sender.HMAC);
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

    private static List<String> parts(String template, boolean isCustom) {
        List<String> parts = List.of(PLACEHOLDER.splitWithDelimiters(template, 0));
        boolean hasUnknown =
                parts.stream()
                        .anyMatch(part ->
                                PLACEHOLDER.matcher(part).matches()
                                        && !List.of(BODY, ID, TIMESTAMP).contains(part));
        if (isCustom && (hasUnknown || Collections.frequency(parts, BODY) != 1)) {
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

    /** Like {@link #key}, for a new secret. */
    void validate(String secret) {
        try {
            var _ = scheme.begin(key(secret), List.of());
        } catch (GeneralSecurityException e) {
            throw new IllegalArgumentException(
                    "the secret is not a public key of this sender: copy its verification key again",
                    e);
        }
    }

    /**
     * A signature inside the body does not cover the event, so a reader of the record could use it
     * for another.
     */
    public byte[] removeFrom(byte[] body) {
        return signatureInBody != null && FieldSource.json(body) instanceof byte[] json
                ? PARENT_SIGNATURE.without(signatureInBody.without(json))
                : body;
    }

    public boolean signsUrl() {
        return content.contains(URL);
    }

    /** Whether a body can be verified without holding it. */
    public boolean isStreamable() {
        return scheme instanceof SignatureScheme.Hmac && content.contains(BODY);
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
        if (signatures == null) {
            return new Claim(List.of(), "", new byte[0]);
        }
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

    private String fresh(String timestamp, long nowMs) throws Unverified {
        if (!NUMBER.matcher(timestamp).matches()) {
            throw new Unverified("the signature's timestamp is not a Unix time");
        }
        long number = Long.parseLong(timestamp);
        long ageS = nowMs / 1_000 - (number > SECONDS_MAX ? number / 1_000 : number);
        if (ageS > ageMaxS || -ageS > TOLERANCE_S) {
            throw new Unverified(
                    "the signature's timestamp is %d seconds %s, but the limit is %d: sign each attempt again, and check both clocks"
                            .formatted(
                                    Math.abs(ageS),
                                    ageS > 0 ? "old" : "in the future",
                                    ageS > 0 ? ageMaxS : TOLERANCE_S));
        }
        return timestamp;
    }

    /**
     * Returns the secret with which one of the signatures was made.
     *
     * @param urls those to which the sender may have sent the request; at least one
     */
    public Secret verify(
            Claim claim, byte[] body, List<String> urls, List<Secret> secrets, long nowMs)
            throws Unverified, IOException {
        byte[] json =
                signatureInBody == null && timestampInBody == null ? null : FieldSource.json(body);
        Claim whole =
                signatureInBody == null
                        ? claim
                        : new Claim(
                                decode(encoding, field(signatureInBody, json))
                                                instanceof byte[] decoded
                                        ? List.of(decoded)
                                        : List.of(),
                                claim.timestamp(),
                                claim.id());
        Secret secret = match(whole, new ByteArrayInputStream(body), json, urls, secrets);
        if (timestampInBody != null) {
            var _ = fresh(field(timestampInBody, json), nowMs);
        }
        return secret;
    }

    /** For a body that is too large to store, if {@link #isStreamable}. */
    public void verify(Claim claim, InputStream body, List<String> urls, List<Secret> secrets)
            throws Unverified, IOException {
        var _ = match(claim, body, null, urls, secrets);
    }

    private static String field(FieldSource source, byte @Nullable [] json) throws Unverified {
        byte[] value = source.read(_ -> null, json);
        if (value == null || value.length > PART_BYTES) {
            throw new Unverified(
                    "the body is not JSON with " + source + ", which the signature needs");
        }
        return new String(value, UTF_8);
    }

    private record Candidate(Secret secret, String url, SignatureScheme.Check check) {}

    private Secret match(
            Claim claim,
            InputStream body,
            byte @Nullable [] json,
            List<String> urls,
            List<Secret> secrets)
            throws Unverified, IOException {
        try {
            List<Candidate> all = new ArrayList<>();
            for (Secret secret : secrets) {
                for (String url : urls) {
                    all.add(
                            new Candidate(
                                    secret,
                                    url,
                                    scheme.begin(key(secret.text()), claim.signatures())));
                }
            }
            for (String part : content) {
                switch (part) {
                    case BODY -> {
                        for (byte[] bytes; (bytes = body.readNBytes(PART_BYTES)).length > 0; ) {
                            update(all, bytes);
                        }
                    }
                    case URL -> {
                        for (Candidate each : all) {
                            each.check.update(each.url.getBytes(UTF_8));
                        }
                    }
                    case FORM -> update(all, SignedForm.of(urls.getFirst(), body.readAllBytes()));
                    case ID -> update(all, claim.id());
                    case TIMESTAMP -> update(all, claim.timestamp().getBytes(UTF_8));
                    default -> update(all, text(part, json).getBytes(UTF_8));
                }
            }
            for (Candidate each : all) {
                if (each.check.matches()) {
                    return each.secret;
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + scheme, e);
        }
        throw Unverified.wrongSecret(
                "the signature does not match: check that the sender and the endpoint have the same secret, and that no proxy changes the body"
                        + (signsUrl()
                                ? ". The URL is signed too: behind a proxy, set the endpoint's public_url"
                                : ""));
    }

    /** A part in braces is a JSON pointer. */
    private static String text(String part, byte @Nullable [] json) throws Unverified {
        return part.startsWith("{/") && part.endsWith("}")
                ? field(
                        FieldSource.parse("signed_content", part.substring(1, part.length() - 1)),
                        json)
                : part;
    }

    private static void update(List<Candidate> all, byte[] bytes) throws GeneralSecurityException {
        for (Candidate each : all) {
            each.check.update(bytes);
        }
    }
}

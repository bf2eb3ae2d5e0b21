package io.taffrail.gateway.inbound;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What Twilio signs after the URL: the fields of a form in order, or nothing if the URL has the
 * body's hash.
 */
final class SignedForm {

    private static final Pattern BODY_HASH = Pattern.compile("[?&]bodySHA256=([0-9a-f]{64})");
    private static final int BYTES_MAX = 1 << 20;
    private static final int FIELDS_MAX = 2_000;

    private SignedForm() {}

    static byte[] of(String url, byte[] body) throws Unverified, GeneralSecurityException {
        Matcher hash = BODY_HASH.matcher(url);
        if (hash.find()) {
            if (!Arrays.equals(
                    HexFormat.of().parseHex(hash.group(1)),
                    MessageDigest.getInstance("SHA-256").digest(body))) {
                throw new Unverified(
                        "the body does not match the bodySHA256 of the URL: check that no proxy changes it");
            }
            return new byte[0];
        }
        String[] fields =
                body.length > BYTES_MAX ? null : new String(body, UTF_8).split("&", FIELDS_MAX + 1);
        if (fields == null || fields.length > FIELDS_MAX) {
            throw new Unverified(
                    "the form has more than %d bytes or %d fields"
                            .formatted(BYTES_MAX, FIELDS_MAX));
        }
        Map<String, Set<String>> sorted = new TreeMap<>();
        try {
            for (String field : fields) {
                String[] pair = field.split("=", 2);
                sorted.computeIfAbsent(URLDecoder.decode(pair[0], UTF_8), _ -> new TreeSet<>())
                        .add(pair.length < 2 ? "" : URLDecoder.decode(pair[1], UTF_8));
            }
        } catch (IllegalArgumentException e) {
            throw new Unverified("the body is not a valid form");
        }
        var signed = new StringBuilder();
        sorted.forEach(
                (name, values) -> values.forEach(value -> signed.append(name).append(value)));
        return signed.toString().getBytes(UTF_8);
    }
}

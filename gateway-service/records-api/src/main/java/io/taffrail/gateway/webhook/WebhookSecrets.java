package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.kernel.access.Webhook.Secret;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.StringJoiner;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signing secrets and signatures, as Standard Webhooks 1.0 defines them. */
public final class WebhookSecrets {

    private static final String PREFIX = "whsec_";
    private static final String ALGORITHM = "HmacSHA256";
    private static final int BYTES = 32;
    private static final int BYTES_MIN = 24;
    private static final int BYTES_MAX = 64;
    private static final int COUNT_MAX = 4;

    private WebhookSecrets() {}

    public static Secret generate() {
        byte[] key = new byte[BYTES];
        new SecureRandom().nextBytes(key);
        return parse(PREFIX + Base64.getEncoder().encodeToString(key));
    }

    /**
     * @throws IllegalArgumentException if the secret is invalid; the message does not contain it
     */
    public static Secret parse(String text) {
        int length;
        try {
            // Java's decoder accepts missing padding, but receivers' libraries do not.
            boolean isPadded = (text.length() - PREFIX.length()) % 4 == 0;
            length = text.startsWith(PREFIX) && isPadded ? key(text).length : 0;
        } catch (IllegalArgumentException e) {
            length = 0;
        }
        if (length < BYTES_MIN || length > BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the secret is invalid: use %s followed by %d to %d bytes in base64 with padding, or omit it"
                            .formatted(PREFIX, BYTES_MIN, BYTES_MAX));
        }
        return new Secret(text, Long.MAX_VALUE);
    }

    private static byte[] key(String text) {
        return Base64.getDecoder().decode(text.substring(PREFIX.length()));
    }

    public static List<Secret> active(List<Secret> secrets, long nowMs) {
        return secrets.stream().filter(each -> each.expiresMs() > nowMs).toList();
    }

    /**
     * The secrets after a rotation. Old secrets expire by the end of the overlap.
     *
     * @throws IllegalArgumentException if too many would be active
     */
    public static List<Secret> rotate(
            List<Secret> before, Secret next, long overlapMs, long nowMs) {
        List<Secret> all = new ArrayList<>(List.of(next));
        for (Secret each : before) {
            if (!each.text().equals(next.text())) {
                all.add(new Secret(each.text(), Math.min(each.expiresMs(), nowMs + overlapMs)));
            }
        }
        List<Secret> active = active(all, nowMs);
        if (active.size() > COUNT_MAX) {
            throw new IllegalArgumentException(
                    "the webhook has reached its limit of %d active secrets: wait until one expires, or set overlap_ms to 0"
                            .formatted(COUNT_MAX));
        }
        return active;
    }

    /** The value of {@code webhook-signature}, with one signature for each secret. */
    static String sign(List<Secret> secrets, String id, long timestampS, byte[] body) {
        var signatures = new StringJoiner(" ");
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            for (Secret secret : secrets) {
                mac.init(new SecretKeySpec(key(secret.text()), ALGORITHM));
                mac.update((id + "." + timestampS + ".").getBytes(UTF_8));
                signatures.add("v1," + Base64.getEncoder().encodeToString(mac.doFinal(body)));
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + ALGORITHM, e);
        }
        return signatures.toString();
    }
}

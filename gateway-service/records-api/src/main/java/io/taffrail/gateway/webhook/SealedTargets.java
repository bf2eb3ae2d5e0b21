package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.gateway.delivery.KeyPlace;
import io.taffrail.gateway.delivery.Target;
import io.taffrail.gateway.delivery.TargetHealth;
import io.taffrail.gateway.delivery.TargetHealth.Failure;
import io.taffrail.gateway.delivery.TargetHealth.Missed;
import io.taffrail.gateway.delivery.WebhookRecordId;
import io.taffrail.kernel.access.Webhook.Secret;
import io.taffrail.kernel.metadata.FieldReader;
import io.taffrail.kernel.metadata.FieldWriter;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The records of one webhook's targets; see docs/formats/webhooks.md. They are encrypted with the
 * webhook's secret, because backups and disks store records as they are. Thread-safe.
 */
final class SealedTargets {

    private static final int VERSION = 0;
    private static final int SET_BYTES = 8;
    private static final int ID_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final String HASH = "HmacSHA256";
    private static final SecureRandom RANDOM = new SecureRandom();

    private final SecretKeySpec secret;
    private final SecretKeySpec encryption;
    private final byte[] headerKey;

    SealedTargets(Secret ofWebhook) {
        this.secret = new SecretKeySpec(ofWebhook.text().getBytes(UTF_8), HASH);
        this.encryption = new SecretKeySpec(derive("encryption"), "AES");
        this.headerKey = Arrays.copyOf(derive("set"), SET_BYTES);
    }

    private byte[] derive(String purpose) {
        try {
            Mac mac = Mac.getInstance(HASH);
            mac.init(secret);
            return mac.doFinal(purpose.getBytes(UTF_8));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support " + HASH, e);
        }
    }

    /** The key of the record which shows that the log has this webhook's targets. */
    byte[] headerKey() {
        return headerKey.clone();
    }

    static byte[] headerValue() {
        return new byte[] {VERSION};
    }

    boolean isOwn(ByteBuffer recordKey) {
        return recordKey.remaining() >= SET_BYTES
                && recordKey
                        .slice(recordKey.position(), SET_BYTES)
                        .equals(ByteBuffer.wrap(headerKey));
    }

    /** The id in one of this webhook's record keys, or null for the header. */
    static @Nullable UUID idOf(ByteBuffer recordKey) {
        int at = recordKey.position() + SET_BYTES;
        return recordKey.remaining() < SET_BYTES + ID_BYTES
                ? null
                : new UUID(recordKey.getLong(at), recordKey.getLong(at + Long.BYTES));
    }

    byte[] recordKey(String key) {
        return ByteBuffer.allocate(SET_BYTES + ID_BYTES)
                .put(headerKey)
                .put(derive("key:" + key), 0, ID_BYTES)
                .array();
    }

    byte[] seal(Target target) {
        byte[] nonce = new byte[NONCE_BYTES];
        RANDOM.nextBytes(nonce);
        try {
            byte[] sealed =
                    cipher(Cipher.ENCRYPT_MODE, nonce, ByteBuffer.wrap(recordKey(target.key())))
                            .doFinal(encode(target));
            return ByteBuffer.allocate(1 + NONCE_BYTES + sealed.length)
                    .put((byte) VERSION)
                    .put(nonce)
                    .put(sealed)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support AES-GCM", e);
        }
    }

    /**
     * @throws UnreadableMetadata if it is damaged or of a later version
     */
    Target open(ByteBuffer recordKey, ByteBuffer recordValue) {
        ByteBuffer value = recordValue.duplicate();
        if (value.remaining() <= NONCE_BYTES || value.get() != VERSION) {
            throw new UnreadableMetadata("its version is not supported: upgrade this gateway");
        }
        byte[] nonce = new byte[NONCE_BYTES];
        byte[] sealed = new byte[value.get(nonce).remaining()];
        value.get(sealed);
        try {
            return decode(
                    cipher(Cipher.DECRYPT_MODE, nonce, recordKey.duplicate()).doFinal(sealed));
        } catch (GeneralSecurityException e) {
            throw new UnreadableMetadata(
                    "it cannot be decrypted: restore a backup of the whole cluster");
        }
    }

    private Cipher cipher(int mode, byte[] nonce, ByteBuffer recordKey)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(mode, encryption, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD(recordKey);
        return cipher;
    }

    private static byte[] encode(Target target) {
        var out = new FieldWriter();
        out.text(target.key());
        out.text(target.url());
        out.list(
                target.secrets(),
                each -> {
                    out.text(each.text());
                    out.number(each.expiresMs());
                });
        out.list(target.filter(), out::text);
        out.list(
                List.copyOf(new TreeMap<>(target.headers()).entrySet()),
                each -> {
                    out.text(each.getKey());
                    out.text(each.getValue());
                });
        out.fixed64(Double.doubleToLongBits(target.rateLimit()));
        TargetHealth health = target.health();
        out.bool(health.failure() != null);
        if (health.failure() instanceof Failure failure) {
            out.bool(failure.record() != null);
            if (failure.record() instanceof WebhookRecordId record) {
                out.number(record.partition());
                out.number(record.offset());
            }
            out.number(failure.sinceMs());
            out.text(failure.problem());
        }
        out.bool(health.isDisabled());
        out.bool(health.missed() != null);
        if (health.missed() instanceof Missed missed) {
            out.uuid(missed.topicId());
            out.list(
                    List.copyOf(new TreeMap<>(missed.offsets()).entrySet()),
                    each -> {
                        out.number(each.getKey());
                        out.number(each.getValue());
                    });
        }
        out.bool(health.backlog() != null);
        if (health.backlog() instanceof KeyPlace place) {
            out.number(place.partition());
            out.fixed64(place.keyHash());
        }
        out.list(health.encodings(), out::fixed64);
        return out.toBytes();
    }

    private static Target decode(byte[] bytes) {
        var in = new FieldReader(ByteBuffer.wrap(bytes));
        var target =
                new Target(
                        in.text(),
                        in.text(),
                        in.list(() -> new Secret(in.text(), in.number())),
                        in.list(in::text),
                        toMap(in.list(() -> Map.entry(in.text(), in.text()))),
                        Double.longBitsToDouble(in.fixed64()),
                        health(in));
        in.end();
        return target;
    }

    private static TargetHealth health(FieldReader in) {
        var health =
                new TargetHealth(
                        in.bool()
                                ? new Failure(
                                        in.bool()
                                                ? new WebhookRecordId(in.integer(), in.number())
                                                : null,
                                        in.number(),
                                        in.text())
                                : null,
                        in.bool(),
                        in.bool()
                                ? new Missed(
                                        in.uuid(),
                                        toMap(in.list(() -> Map.entry(in.integer(), in.number()))))
                                : null,
                        in.bool() ? new KeyPlace(in.integer(), in.fixed64()) : null,
                        in.list(in::fixed64));
        return health.equals(TargetHealth.GOOD) ? TargetHealth.GOOD : health;
    }

    private static <K, V> Map<K, V> toMap(List<Map.Entry<K, V>> entries) {
        return entries.stream().collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }
}

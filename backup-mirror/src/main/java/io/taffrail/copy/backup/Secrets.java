package io.taffrail.copy.backup;

import io.taffrail.copy.run.CopyException;
import io.taffrail.copy.run.Run;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.config.BrokerConfigs;
import io.taffrail.kernel.config.ConfigKey;
import io.taffrail.kernel.metadata.ImageCodec;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.metadata.UnreadableMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Encrypts the metadata of a backup with AES-GCM, under a key that the operator keeps. */
public final class Secrets {

    public static final Secrets WITHOUT_KEY = new Secrets("");

    private static final String REMEDY = "with --key-file or TAFFRAIL_BACKUP_KEY";
    private static final int KEY_CHARS_MIN = 16;
    private static final int SALT_BYTES = 16;
    private static final int NONCE_BYTES = 12;
    private static final int HEADER_BYTES = SALT_BYTES + NONCE_BYTES;
    private static final int ITERATIONS = 600_000;

    private final String key;

    private Secrets(String key) {
        this.key = key;
    }

    /** Whitespace around the key is ignored. */
    public static Secrets of(String key) {
        if (key.strip().length() < KEY_CHARS_MIN) {
            throw new CopyException(
                    "The backup key has %d characters, but needs at least %d. Create one with `openssl rand -base64 32`.",
                    key.strip().length(), KEY_CHARS_MIN);
        }
        return new Secrets(key.strip());
    }

    public boolean hasKey() {
        return !key.isEmpty();
    }

    /** Fails if the image has secrets and there is no key. */
    void requireKeyFor(MetadataImage image) {
        AccessImage access = image.access();
        boolean hasSecretSetting =
                image.configuredResources().stream()
                        .flatMap(resource -> image.configs(resource).keySet().stream())
                        .anyMatch(name ->
                                BrokerConfigs.all().find(name) instanceof ConfigKey setting
                                        && setting.isSecret());
        if (!hasKey()
                && (hasSecretSetting
                        || !access.users().isEmpty()
                        || !access.apiKeys().isEmpty()
                        || !access.webhooks().isEmpty()
                        || !access.inbound().isEmpty())) {
            throw new CopyException(
                    "The cluster has passwords, API keys, webhooks or inbound endpoints, which a backup encrypts. Create a key with `openssl rand -base64 32`, keep it outside the target, and specify it %s.",
                    REMEDY);
        }
    }

    byte[] seal(MetadataImage image, String backupId, Run run) {
        requireKeyFor(image);
        byte[] plain = ImageCodec.encode(image);
        if (!hasKey()) {
            return plain;
        }
        byte[] header = run.randomBytes(HEADER_BYTES);
        try {
            byte[] encrypted = cipher(Cipher.ENCRYPT_MODE, header, backupId).doFinal(plain);
            return ByteBuffer.allocate(HEADER_BYTES + encrypted.length)
                    .put(header)
                    .put(encrypted)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        }
    }

    MetadataImage open(Manifest backup) {
        byte[] bytes = backup.metadata();
        if (backup.encrypted() && !hasKey()) {
            throw new CopyException(
                    "Backup %s is encrypted. Specify its key %s.", backup.id(), REMEDY);
        }
        try {
            return ImageCodec.decodeImage(
                    ByteBuffer.wrap(
                            backup.encrypted()
                                    ? cipher(Cipher.DECRYPT_MODE, bytes, backup.id())
                                            .doFinal(
                                                    bytes,
                                                    HEADER_BYTES,
                                                    bytes.length - HEADER_BYTES)
                                    : bytes));
        } catch (AEADBadTagException e) {
            throw new CopyException(
                    "The key does not decrypt backup %s. Specify the key with which it was created.",
                    backup.id());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-GCM is not available", e);
        } catch (UnreadableMetadata e) {
            throw new CopyException(
                    "Cannot read the metadata of backup %s: %s",
                    backup.id(), String.valueOf(e.getMessage()));
        }
    }

    private Cipher cipher(int mode, byte[] header, String backupId)
            throws GeneralSecurityException {
        var derivation =
                new PBEKeySpec(
                        key.toCharArray(), Arrays.copyOf(header, SALT_BYTES), ITERATIONS, 256);
        byte[] derived =
                SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                        .generateSecret(derivation)
                        .getEncoded();
        Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
        cipher.init(
                mode,
                new SecretKeySpec(derived, "AES"),
                new GCMParameterSpec(128, header, SALT_BYTES, NONCE_BYTES));
        cipher.updateAAD(backupId.getBytes(StandardCharsets.UTF_8));
        return cipher;
    }
}

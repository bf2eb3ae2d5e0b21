package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.gateway.http.ProblemException;
import io.taffrail.kernel.access.AccessChange;
import io.taffrail.kernel.access.Caller;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import javax.crypto.KDF;
import javax.crypto.SecretKey;
import javax.crypto.spec.HKDFParameterSpec;
import org.jspecify.annotations.Nullable;

/**
 * The secret that all nodes of the cluster share. A separate key is derived from it for each
 * purpose (RFC 5869), so any gateway accepts what another has signed.
 */
public final class ClusterSecret {

    /** The setting that nodes use to authenticate to each other. */
    public static final String SETTING = "taffrail.security.node-secret-file";

    private static final int BYTES = 32;

    private final @Nullable String fileSecret;
    private final Accounts accounts;

    /** Verifies no token, and is used until the cluster has a secret. */
    private final String placeholder;

    private ClusterSecret(@Nullable String fileSecret, Accounts accounts) {
        this.fileSecret = fileSecret;
        this.accounts = accounts;
        this.placeholder = random();
    }

    private static String random() {
        byte[] bytes = new byte[BYTES];
        new SecureRandom().nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    /**
     * @param file if null, the secret is stored in the metadata
     * @throws IllegalArgumentException if the file is unreadable or empty
     */
    public static ClusterSecret read(@Nullable Path file, Accounts accounts) {
        if (file == null) {
            return new ClusterSecret(null, accounts);
        }
        try {
            String text = Files.readString(file, StandardCharsets.UTF_8).strip();
            if (text.isEmpty()) {
                throw new IllegalArgumentException(SETTING + " " + file + " is empty");
            }
            return new ClusterSecret(text, accounts);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    SETTING + " " + file + " cannot be read: " + e.getMessage(), e);
        }
    }

    String forReading() {
        return fileSecret != null
                ? fileSecret
                : Objects.requireNonNullElse(accounts.users().tokenSecret(), placeholder);
    }

    /** Creates the cluster's secret if it has none yet. */
    String forSigning() {
        boolean isMissing = fileSecret == null && accounts.users().tokenSecret() == null;
        if (isMissing
                && !accounts.changeAndAwait(
                        Caller.anonymous(""),
                        new AccessChange.CreateTokenSecret(random()),
                        users -> users.tokenSecret() != null)) {
            throw new ProblemException(
                    new AuthenticationUnavailableException("no controller is available").problem());
        }
        return forReading();
    }

    /** A key for HMAC-SHA-256. */
    static SecretKey key(String secret, String use) {
        try {
            return KDF.getInstance("HKDF-SHA256")
                    .deriveKey(
                            "HmacSHA256",
                            HKDFParameterSpec.ofExtract()
                                    .addIKM(secret.getBytes(StandardCharsets.UTF_8))
                                    .thenExpand(use.getBytes(StandardCharsets.UTF_8), BYTES));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JVM does not support key derivation", e);
        }
    }
}

package io.taffrail.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The credential from which an API key, a browser token or a login was derived. The derived
 * credential is valid only as long as its origin.
 *
 * @param reference the fingerprint of the password, or the id of the API key
 * @param session the id of the dashboard session through which it was created, or empty
 * @param issuedMs when an external issuer authenticated the user
 * @param groups the groups that the external issuer listed
 */
public record Origin(
        Kind kind, String reference, String session, long issuedMs, Set<String> groups) {

    public static final Origin NONE = new Origin(Kind.NONE, "", "", 0, Set.of());

    public enum Kind {
        /** Issued by an administrator for another user, or before origins were recorded. */
        NONE,
        PASSWORD,
        API_KEY,
        /** A JWT, an OpenID Connect login or a client certificate. */
        EXTERNAL
    }

    public Origin {
        groups = Set.copyOf(groups);
    }

    /** The user's current password. */
    public static Origin password(AccessImage users, String user) {
        return new Origin(Kind.PASSWORD, fingerprint(users.credentials(user)), "", 0, Set.of());
    }

    public static Origin apiKey(ApiKey key) {
        return new Origin(Kind.API_KEY, key.id(), "", 0, key.origin().groups());
    }

    public static Origin external(long issuedMs, Set<String> groups) {
        return new Origin(Kind.EXTERNAL, "", "", issuedMs, groups);
    }

    public Origin withGroups(Set<String> names) {
        return new Origin(kind, reference, session, issuedMs, names);
    }

    public Origin withSession(String id) {
        return new Origin(kind, reference, id, issuedMs, groups);
    }

    /**
     * Whether the origin has not been revoked. A key's own origin needs no check, because the key
     * is deleted with it.
     */
    public boolean isValid(AccessImage users, String user) {
        Account account = users.account(user);
        return !account.signedOut().containsKey(session)
                && switch (kind) {
                    case NONE -> true;
                    case PASSWORD -> reference.equals(fingerprint(users.credentials(user)));
                    case API_KEY -> users.apiKeys().containsKey(reference);
                    case EXTERNAL ->
                            account.deletedMs() == Account.NEVER_DELETED
                                    || issuedMs > account.deletedMs();
                };
    }

    /** Changes with the password, and does not help to guess it. */
    private static String fingerprint(Map<String, ScramCredential> credentials) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (ScramCredential each : new TreeMap<>(credentials).values()) {
                digest.update(
                        (each.salt() + each.storedKey() + '\n').getBytes(StandardCharsets.UTF_8));
            }
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

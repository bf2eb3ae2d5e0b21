package io.taffrail.kernel.access;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Set;
import java.util.TreeSet;

/**
 * Groups that do not fit into a cookie or a token, which has the list's id instead.
 *
 * @param expiresMs no token that refers to the list is valid after this time
 */
public record GroupList(Set<String> names, long expiresMs) {

    public GroupList {
        names = Set.copyOf(names);
    }

    /** A hash of the names, so that tokens with the same groups share a list. */
    public String id() {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            for (String name : new TreeSet<>(names)) {
                digest.update((name.length() + ":" + name).getBytes(StandardCharsets.UTF_8));
            }
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

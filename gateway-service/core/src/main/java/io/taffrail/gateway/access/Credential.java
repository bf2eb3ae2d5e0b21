package io.taffrail.gateway.access;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.ScramCredential;
import java.util.Map;

/** By what a caller has proved who it is. It can end while a stream or a socket is open. */
public sealed interface Credential {

    /** Whether the caller could still sign in with it. */
    boolean holds(AccessImage users, long nowMs);

    /** Nothing was shown where something must be. */
    record Missing() implements Credential {
        @Override
        public boolean holds(AccessImage users, long nowMs) {
            return false;
        }
    }

    /** No one was asked, or what was shown has no end that this node knows, as a certificate. */
    record Lasting() implements Credential {
        @Override
        public boolean holds(AccessImage users, long nowMs) {
            return true;
        }
    }

    /**
     * A password, which ends when the user gets another one.
     *
     * @param scram the user's credentials at the time when the password was right
     * @param expiresMs when the session ends; {@link ApiKey#NEVER} without one
     */
    record Password(String user, Map<String, ScramCredential> scram, long expiresMs)
            implements Credential {
        @Override
        public boolean holds(AccessImage users, long nowMs) {
            Map<String, ScramCredential> present = users.credentials(user);
            return nowMs < expiresMs && (present == scram || present.equals(scram));
        }
    }

    /** An API key, which ends at its time or when it is deleted. */
    record Key(ApiKey key) implements Credential {
        @Override
        public boolean holds(AccessImage users, long nowMs) {
            return nowMs < key.expiresMs() && key.equals(users.apiKeys().get(key.id()));
        }
    }

    /** A token, which ends at its time. */
    record Token(long expiresMs) implements Credential {
        @Override
        public boolean holds(AccessImage users, long nowMs) {
            return nowMs < expiresMs;
        }
    }
}

package io.taffrail.service;

import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ApiKey;
import io.taffrail.kernel.access.KeyText;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.Passwords;
import jakarta.servlet.http.HttpServletRequest;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;

/** Authenticates HTTP requests by the cluster's passwords and API keys, for every kind of node. */
public record ClusterCredentials(Supplier<AccessImage> users, Passwords passwords, Clock clock) {

    private static final String BEARER = "Bearer ";

    public record Identity(String user, Origin origin, long expiresMs) {}

    /** The API key or token in the request's headers, or null. */
    public static @Nullable String token(HttpServletRequest request) {
        String key = request.getHeader("X-API-Key");
        if (key != null) {
            return key.strip();
        }
        String value = request.getHeader(HttpHeaders.AUTHORIZATION);
        return value != null && value.regionMatches(true, 0, BEARER, 0, BEARER.length())
                ? value.substring(BEARER.length()).strip()
                : null;
    }

    /**
     * @throws BadCredentialsException if the password is wrong
     */
    public Identity ofPassword(Authentication login) {
        AccessImage known = users.get();
        String user = login.getName();
        if (!(login.getCredentials() instanceof String password
                && passwords.isCorrect(known, user, password))) {
            throw new BadCredentialsException("invalid user name or password");
        }
        return new Identity(user, Origin.password(known, user), ApiKey.NEVER);
    }

    /**
     * Returns null if the token does not have the form of an API key.
     *
     * @throws BadCredentialsException if the key is invalid
     */
    public @Nullable Identity ofKey(String token) {
        KeyText text = KeyText.parse(token);
        if (text == null) {
            return null;
        }
        ApiKey key = users.get().apiKeys().get(text.id());
        if (key == null || !text.matches(key, clock.nowMs())) {
            throw new BadCredentialsException(
                    "API key " + text.id() + " is unknown, revoked or expired");
        }
        return new Identity(key.user(), Origin.apiKey(key), key.expiresMs());
    }
}

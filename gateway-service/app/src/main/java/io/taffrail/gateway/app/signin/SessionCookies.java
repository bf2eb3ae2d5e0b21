package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.origin.OriginFilter;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.ScramCredential;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextImpl;
import org.springframework.security.web.context.HttpRequestResponseHolder;
import org.springframework.security.web.context.SecurityContextRepository;
import org.springframework.web.util.WebUtils;

/**
 * The session of a browser, in a signed cookie: no gateway keeps any, so each one accepts it. It
 * ends at its time, and as soon as the user has another password.
 */
final class SessionCookies implements SecurityContextRepository {

    static final String NAME = "taffrail-session";

    private static final String PASSWORD = "pwd";

    private final SignedTokens tokens;
    private final Supplier<AccessImage> users;
    private final Clock clock;
    private final Duration max;

    /**
     * @param max how long a session lasts
     */
    SessionCookies(SignedTokens tokens, Supplier<AccessImage> users, Clock clock, Duration max) {
        this.tokens = tokens;
        this.users = users;
        this.clock = clock;
        this.max = max;
    }

    @Override
    @Deprecated
    public SecurityContext loadContext(HttpRequestResponseHolder holder) {
        SignedIn user = user(holder.getRequest());
        return user == null ? new SecurityContextImpl() : new SecurityContextImpl(user);
    }

    @Override
    public boolean containsContext(HttpServletRequest request) {
        return user(request) != null;
    }

    private @Nullable SignedIn user(HttpServletRequest request) {
        Cookie cookie = WebUtils.getCookie(request, NAME);
        // Browsers also send it with requests of other pages of the same site.
        if (cookie == null || OriginFilter.isOfForeignPage(request)) {
            return null;
        }
        SignedTokens.Said session = tokens.read(cookie.getValue());
        if (session == null) {
            return null;
        }
        String user = session.user();
        long endMs = session.endMs();
        String mark = session.textOrNull(PASSWORD);
        if (mark == null) {
            return new SignedIn(user, new Credential.Token(endMs));
        }
        Map<String, ScramCredential> present = users.get().credentials(user);
        return mark.equals(mark(present))
                ? new SignedIn(user, new Credential.Password(user, present, endMs))
                : null;
    }

    @Override
    public void saveContext(
            SecurityContext context, HttpServletRequest request, HttpServletResponse response) {
        Authentication signedIn = context.getAuthentication();
        if (signedIn == null) {
            return;
        }
        String user = signedIn.getName();
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        String session =
                tokens.sign(claims -> {
                    claims.subject(user).issuedAt(now).expiresAt(now.plus(max));
                    // Others have signed in elsewhere.
                    if (signedIn instanceof SignedIn) {
                        claims.claim(PASSWORD, mark(users.get().credentials(user)));
                    }
                });
        send(request, response, session, max);
    }

    /** Signs the browser out. */
    void delete(HttpServletRequest request, HttpServletResponse response) {
        send(request, response, "", Duration.ZERO);
    }

    private static void send(
            HttpServletRequest request, HttpServletResponse response, String value, Duration age) {
        ResponseCookie cookie =
                ResponseCookie.from(NAME, value)
                        .httpOnly(true)
                        .secure(isEncrypted(request))
                        .sameSite("Strict")
                        .path("/")
                        .maxAge(age)
                        .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }

    /** Whether the browser uses TLS, if only as far as a proxy. */
    static boolean isEncrypted(HttpServletRequest request) {
        return request.isSecure() || "https".equals(request.getHeader("X-Forwarded-Proto"));
    }

    /** Changes with the password, and does not help to guess it. */
    private static String mark(Map<String, ScramCredential> credentials) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            new TreeMap<>(credentials)
                    .values()
                    .forEach(each ->
                            digest.update(
                                    (each.salt() + each.storedKey() + '\n')
                                            .getBytes(StandardCharsets.UTF_8)));
            return Base64.getUrlEncoder().withoutPadding().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}

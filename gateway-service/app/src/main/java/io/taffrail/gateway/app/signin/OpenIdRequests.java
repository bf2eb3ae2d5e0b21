package io.taffrail.gateway.app.signin;

import io.taffrail.gateway.origin.ClientAddress;
import io.taffrail.kernel.runtime.Clock;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ResponseCookie;
import org.springframework.security.oauth2.client.web.AuthorizationRequestRepository;
import org.springframework.security.oauth2.core.endpoint.OAuth2AuthorizationRequest;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.web.util.WebUtils;

/**
 * Stores a pending OpenID Connect authorization request in a signed cookie, because the browser may
 * return to another gateway.
 */
final class OpenIdRequests implements AuthorizationRequestRepository<OAuth2AuthorizationRequest> {

    private static final String NAME = "taffrail-openid";
    private static final String PATH = SecurityChain.SESSION + "/";

    /** How long a user may take to sign in at the provider. */
    private static final Duration MAX = Duration.ofMinutes(10);

    private final SignedTokens tokens;
    private final Clock clock;

    OpenIdRequests(SignedTokens tokens, Clock clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    @Override
    public void saveAuthorizationRequest(
            @Nullable OAuth2AuthorizationRequest asked,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (asked == null) {
            send(request, response, "", Duration.ZERO);
            return;
        }
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        String text =
                tokens.sign(claims ->
                        claims.issuedAt(now)
                                .expiresAt(now.plus(MAX))
                                .claim("uri", asked.getAuthorizationUri())
                                .claim("client", asked.getClientId())
                                .claim("back", text(asked.getRedirectUri()))
                                .claim("state", text(asked.getState()))
                                .claim("scopes", String.join(" ", asked.getScopes()))
                                .claim("attributes", asked.getAttributes()));
        send(request, response, text, MAX);
    }

    private static String text(@Nullable String given) {
        return Objects.requireNonNull(given, "the request to the provider is incomplete");
    }

    private static Map<String, Object> attributes(Jwt kept) {
        return Objects.requireNonNullElse(kept.getClaimAsMap("attributes"), Map.of());
    }

    /** Uses SameSite=Lax, because a strict cookie is not sent on the redirect from the provider. */
    private static void send(
            HttpServletRequest request, HttpServletResponse response, String value, Duration age) {
        ResponseCookie cookie =
                ResponseCookie.from(NAME, value)
                        .httpOnly(true)
                        .secure(SessionCookies.isEncrypted(request))
                        .sameSite("Lax")
                        .path(ClientAddress.prefix(request) + PATH)
                        .maxAge(age)
                        .build();
        response.addHeader(HttpHeaders.SET_COOKIE, cookie.toString());
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest loadAuthorizationRequest(
            HttpServletRequest request) {
        Cookie cookie = WebUtils.getCookie(request, NAME);
        SignedTokens.Said kept = cookie == null ? null : tokens.read(cookie.getValue());
        if (kept == null || kept.endMs() <= clock.nowMs()) {
            return null;
        }
        return OAuth2AuthorizationRequest.authorizationCode()
                .authorizationUri(kept.text("uri"))
                .clientId(kept.text("client"))
                .redirectUri(kept.text("back"))
                .state(kept.text("state"))
                .scopes(Set.of(kept.text("scopes").split(" ")))
                .attributes(attributes(kept.token()))
                .build();
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(
            HttpServletRequest request, HttpServletResponse response) {
        OAuth2AuthorizationRequest kept = loadAuthorizationRequest(request);
        saveAuthorizationRequest(null, request, response);
        return kept;
    }
}

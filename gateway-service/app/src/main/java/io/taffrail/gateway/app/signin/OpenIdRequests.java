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
    private static final Duration MAX_AGE = Duration.ofMinutes(10);

    private final GatewayTokenSigner tokens;
    private final Clock clock;

    OpenIdRequests(GatewayTokenSigner tokens, Clock clock) {
        this.tokens = tokens;
        this.clock = clock;
    }

    @Override
    public void saveAuthorizationRequest(
            @Nullable OAuth2AuthorizationRequest authorization,
            HttpServletRequest request,
            HttpServletResponse response) {
        if (authorization == null) {
            send(request, response, "", Duration.ZERO);
            return;
        }
        Instant now = Instant.ofEpochMilli(clock.nowMs());
        String text =
                tokens.sign(claims ->
                        claims.issuedAt(now)
                                .expiresAt(now.plus(MAX_AGE))
                                .claim("uri", authorization.getAuthorizationUri())
                                .claim("client", authorization.getClientId())
                                .claim("back", text(authorization.getRedirectUri()))
                                .claim("state", text(authorization.getState()))
                                .claim("scopes", String.join(" ", authorization.getScopes()))
                                .claim("attributes", authorization.getAttributes()));
        send(request, response, text, MAX_AGE);
    }

    private static String text(@Nullable String given) {
        return Objects.requireNonNull(given, "the request to the provider is incomplete");
    }

    private static Map<String, Object> attributes(Jwt stored) {
        return Objects.requireNonNullElse(stored.getClaimAsMap("attributes"), Map.of());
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
        GatewayTokenSigner.VerifiedToken stored =
                cookie == null ? null : tokens.read(cookie.getValue());
        if (stored == null || stored.endMs() <= clock.nowMs()) {
            return null;
        }
        return OAuth2AuthorizationRequest.authorizationCode()
                .authorizationUri(stored.text("uri"))
                .clientId(stored.text("client"))
                .redirectUri(stored.text("back"))
                .state(stored.text("state"))
                .scopes(Set.of(stored.text("scopes").split(" ")))
                .attributes(attributes(stored.token()))
                .build();
    }

    @Override
    public @Nullable OAuth2AuthorizationRequest removeAuthorizationRequest(
            HttpServletRequest request, HttpServletResponse response) {
        OAuth2AuthorizationRequest stored = loadAuthorizationRequest(request);
        saveAuthorizationRequest(null, request, response);
        return stored;
    }
}

package io.taffrail.gateway.app.signin;

import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.source.JWKSource;
import com.nimbusds.jose.jwk.source.JWKSourceBuilder;
import com.nimbusds.jose.proc.DefaultJOSEObjectTypeVerifier;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import io.taffrail.gateway.access.Credential;
import io.taffrail.kernel.access.KeyText;
import java.net.MalformedURLException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AuthenticationProvider;
import org.springframework.security.authentication.BadCredentialsException;
import org.springframework.security.core.Authentication;
import org.springframework.security.oauth2.core.DelegatingOAuth2TokenValidator;
import org.springframework.security.oauth2.core.OAuth2TokenValidator;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.jwt.JwtClaimValidator;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.JwtIssuerValidator;
import org.springframework.security.oauth2.jwt.JwtTimestampValidator;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthenticationToken;

/**
 * Recognizes users by tokens that another issuer has signed (JWT). What is asked of a token stands
 * in Kafka's settings for OAUTHBEARER, so that one token is good for all doors.
 */
final class IssuedTokens implements AuthenticationProvider {

    static final String KEYS = "sasl.oauthbearer.jwks.endpoint.url";
    static final String ISSUER = "sasl.oauthbearer.expected.issuer";
    static final String AUDIENCE = "sasl.oauthbearer.expected.audience";
    static final String USER = "sasl.oauthbearer.sub.claim.name";

    private final JwtDecoder decoder;
    private final String userClaim;

    private IssuedTokens(JwtDecoder decoder, String userClaim) {
        this.decoder = decoder;
        this.userClaim = userClaim;
    }

    /**
     * Null when no issuer's keys are named.
     *
     * @throws IllegalArgumentException for an address that is none
     */
    static @Nullable IssuedTokens of(Map<String, String> kafkas) {
        String keys = kafkas.getOrDefault(KEYS, "").strip();
        if (keys.isEmpty()) {
            return null;
        }
        var decoder = new NimbusJwtDecoder(processor(keys(keys)));
        decoder.setJwtValidator(validator(kafkas));
        return new IssuedTokens(decoder, kafkas.getOrDefault(USER, JwtClaimNames.SUB));
    }

    /** They are read when a token comes, and again for a token with an unknown one. */
    private static JWKSource<SecurityContext> keys(String address) {
        try {
            return JWKSourceBuilder.create(URI.create(address).toURL()).retrying(true).build();
        } catch (IllegalArgumentException | MalformedURLException e) {
            throw new IllegalArgumentException(
                    KEYS
                            + " '"
                            + address
                            + "' is not a valid location for the token signing keys: use an http, https or file URL",
                    e);
        }
    }

    private static DefaultJWTProcessor<SecurityContext> processor(JWKSource<SecurityContext> keys) {
        var processor = new DefaultJWTProcessor<SecurityContext>();
        // Those of issuers have the type of RFC 9068, JWT or none.
        processor.setJWSTypeVerifier(
                new DefaultJOSEObjectTypeVerifier<>(
                        JOSEObjectType.JWT, new JOSEObjectType("at+jwt"), null));
        processor.setJWSKeySelector(
                new JWSVerificationKeySelector<>(JWSAlgorithm.Family.SIGNATURE, keys));
        processor.setJWTClaimsSetVerifier((_, _) -> {
            // The decoder does it.
        });
        return processor;
    }

    private static OAuth2TokenValidator<Jwt> validator(Map<String, String> kafkas) {
        var checks = new ArrayList<OAuth2TokenValidator<Jwt>>();
        checks.add(new JwtTimestampValidator());
        checks.add(new JwtClaimValidator<Instant>(JwtClaimNames.EXP, end -> end != null));
        String issuer = kafkas.getOrDefault(ISSUER, "").strip();
        if (!issuer.isEmpty()) {
            checks.add(new JwtIssuerValidator(issuer));
        }
        List<String> audiences =
                List.of(kafkas.getOrDefault(AUDIENCE, "").strip().split("\\s*,\\s*"));
        if (!audiences.getFirst().isEmpty()) {
            checks.add(
                    new JwtClaimValidator<List<String>>(
                            JwtClaimNames.AUD,
                            meant -> meant != null && !Collections.disjoint(meant, audiences)));
        }
        return new DelegatingOAuth2TokenValidator<>(checks);
    }

    @Override
    public @Nullable Authentication authenticate(Authentication shown) {
        String text = ((BearerTokenAuthenticationToken) shown).getToken();
        if (KeyText.parse(text) != null) {
            return null;
        }
        Jwt token;
        try {
            token = decoder.decode(text);
        } catch (JwtException e) {
            throw new BadCredentialsException(String.valueOf(e.getMessage()), e);
        }
        String user = token.getClaimAsString(userClaim);
        Instant end = token.getExpiresAt();
        if (user == null || user.isBlank() || end == null) {
            throw new BadCredentialsException(
                    "the token does not identify a user: it has no claim " + userClaim);
        }
        return new SignedIn(user, new Credential.Token(end.toEpochMilli()));
    }

    @Override
    public boolean supports(Class<?> shown) {
        return BearerTokenAuthenticationToken.class.isAssignableFrom(shown);
    }
}

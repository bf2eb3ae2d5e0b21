package io.taffrail.gateway.app.signin;

import com.nimbusds.jose.jwk.source.ImmutableSecret;
import io.taffrail.gateway.access.Credential;
import io.taffrail.gateway.clusterclient.Accounts;
import io.taffrail.kernel.access.Origin;
import io.taffrail.kernel.runtime.Clock;
import java.time.Instant;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import javax.crypto.SecretKey;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.CredentialsExpiredException;
import org.springframework.security.oauth2.core.OAuth2TokenValidatorResult;
import org.springframework.security.oauth2.jose.jws.MacAlgorithm;
import org.springframework.security.oauth2.jwt.JwsHeader;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.jwt.JwtClaimNames;
import org.springframework.security.oauth2.jwt.JwtClaimsSet;
import org.springframework.security.oauth2.jwt.JwtDecoder;
import org.springframework.security.oauth2.jwt.JwtEncoder;
import org.springframework.security.oauth2.jwt.JwtEncoderParameters;
import org.springframework.security.oauth2.jwt.JwtException;
import org.springframework.security.oauth2.jwt.NimbusJwtDecoder;
import org.springframework.security.oauth2.jwt.NimbusJwtEncoder;

/**
 * Signs and verifies JWTs (RFC 7519) for one purpose. Every gateway with the same key accepts them.
 */
final class GatewayTokenSigner {

    private static final JwsHeader HEADER = JwsHeader.with(MacAlgorithm.HS256).build();

    private static final String PASSWORD = "pwd";
    private static final String API_KEY = "api_key";
    private static final String SESSION = "sid";
    private static final String ISSUED = "ext";

    private final ClusterSecret secret;
    private final String purpose;
    private final Accounts accounts;
    private final Clock clock;
    private final GroupClaims groups;
    private volatile @Nullable Coders coders;

    private record Coders(String secret, JwtEncoder encoder, JwtDecoder decoder) {}

    GatewayTokenSigner(ClusterSecret secret, String purpose, Accounts accounts, Clock clock) {
        this.secret = secret;
        this.purpose = purpose;
        this.accounts = accounts;
        this.clock = clock;
        this.groups = new GroupClaims(accounts, clock);
    }

    private Coders coders(String present) {
        Coders known = coders;
        if (known == null || !known.secret().equals(present)) {
            SecretKey key = ClusterSecret.key(present, purpose);
            NimbusJwtDecoder decoder =
                    NimbusJwtDecoder.withSecretKey(key).macAlgorithm(MacAlgorithm.HS256).build();
            // Expiry is checked later, to distinguish an expired token from one with an invalid
            // signature.
            decoder.setJwtValidator(_ -> OAuth2TokenValidatorResult.success());
            known = new Coders(present, new NimbusJwtEncoder(new ImmutableSecret<>(key)), decoder);
            coders = known;
        }
        return known;
    }

    String sign(Consumer<JwtClaimsSet.Builder> claims) {
        JwtClaimsSet.Builder builder = JwtClaimsSet.builder();
        claims.accept(builder);
        return coders(secret.forSigning())
                .encoder()
                .encode(JwtEncoderParameters.from(HEADER, builder.build()))
                .getTokenValue();
    }

    /** Signs a token that becomes invalid when its origin is revoked. */
    String sign(Origin origin, Consumer<JwtClaimsSet.Builder> claims) {
        return sign(builder -> {
            claims.accept(builder);
            switch (origin.kind()) {
                case PASSWORD -> builder.claim(PASSWORD, origin.reference());
                case API_KEY -> builder.claim(API_KEY, origin.reference());
                case EXTERNAL -> builder.claim(ISSUED, Long.toString(origin.issuedMs()));
                case NONE -> {}
            }
            if (!origin.session().isEmpty()) {
                builder.claim(SESSION, origin.session());
            }
            groups.write(origin.groups(), builder);
        });
    }

    /** Returns null unless the token was signed for this purpose. Does not check expiry. */
    @Nullable VerifiedToken read(String token) {
        try {
            Jwt read = coders(secret.forReading()).decoder().decode(token);
            Instant end = read.getExpiresAt();
            return end == null ? null : new VerifiedToken(read, end.toEpochMilli());
        } catch (JwtException e) {
            return null;
        }
    }

    /**
     * @throws CredentialsExpiredException if the token has expired or was revoked
     */
    Credential credential(VerifiedToken verified, String user) {
        Origin origin = verified.origin();
        if (clock.nowMs() >= verified.endMs() || !origin.isValid(accounts.users(), user)) {
            throw new CredentialsExpiredException(
                    clock.nowMs() >= verified.endMs()
                            ? "the token expired at "
                                    + Instant.ofEpochMilli(verified.endMs())
                                    + ": request a new one"
                            : "the credential that the token was issued with was revoked");
        }
        return new Credential(
                user,
                origin.withGroups(groups.read(verified.token(), origin.kind())),
                verified.endMs());
    }

    /** The claims of a token whose signature is valid. */
    record VerifiedToken(Jwt token, long endMs) {

        /** Without the groups. */
        private Origin origin() {
            String password = textOrNull(PASSWORD);
            String key = textOrNull(API_KEY);
            String issued = textOrNull(ISSUED);
            // Only an external origin has an issue time of its own.
            long issuedMs =
                    issued != null
                            ? Long.parseLong(issued)
                            : Objects.requireNonNullElse(token.getIssuedAt(), Instant.EPOCH)
                                    .toEpochMilli();
            return new Origin(
                    password != null
                            ? Origin.Kind.PASSWORD
                            : key != null ? Origin.Kind.API_KEY : Origin.Kind.EXTERNAL,
                    password != null ? password : Objects.requireNonNullElse(key, ""),
                    Objects.requireNonNullElse(textOrNull(SESSION), ""),
                    issuedMs,
                    Set.of());
        }

        String user() {
            return text(JwtClaimNames.SUB);
        }

        /** Returns a required claim. */
        String text(String name) {
            return Objects.requireNonNull(token.getClaimAsString(name), name);
        }

        @Nullable String textOrNull(String name) {
            return token.getClaimAsString(name);
        }
    }
}

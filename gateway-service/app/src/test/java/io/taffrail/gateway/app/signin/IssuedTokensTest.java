package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.ECDSASigner;
import com.nimbusds.jose.jwk.Curve;
import com.nimbusds.jose.jwk.ECKey;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.ECKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import io.taffrail.gateway.app.SecuredGateway;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Date;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tokens from an external issuer, validated with Kafka's OAUTHBEARER settings. */
@Tag("slow")
class IssuedTokensTest {

    private static final String ISSUER = "https://login.example.com";
    private static final Instant SOON = Instant.now().plusSeconds(600);
    private static ECKey key;
    private static SecuredGateway secured;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        key = new ECKeyGenerator(Curve.P_256).keyID("one").generate();
        Path keys = directory.resolve("keys.json");
        Files.writeString(keys, new JWKSet(key.toPublicJWK()).toString());
        String kafkas = "taffrail.gateway.broker-properties.[sasl.oauthbearer.";
        secured =
                SecuredGateway.start(
                        Map.of(
                                kafkas + "jwks.endpoint.url]",
                                keys.toUri().toString(),
                                kafkas + "expected.issuer]",
                                ISSUER,
                                kafkas + "expected.audience]",
                                "taffrail,others",
                                kafkas + "linked.users]",
                                "root",
                                kafkas + "sub.claim.name]",
                                "login"));
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static JWTClaimsSet.Builder claims() {
        return new JWTClaimsSet.Builder()
                .issueTime(new Date())
                .issuer(ISSUER)
                .audience("taffrail")
                .claim("login", "root")
                .expirationTime(Date.from(SOON));
    }

    private static int responseTo(JWTClaimsSet.Builder claims, ECKey signer) throws Exception {
        var token =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.ES256).keyID("one").build(),
                        claims.build());
        token.sign(new ECDSASigner(signer));
        return secured.get("/topics", "Authorization", "Bearer " + token.serialize()).statusCode();
    }

    @Test
    void theTokenNamesTheUser() throws Exception {
        assertThat(responseTo(claims(), key)).isEqualTo(200);
    }

    @Test
    void aTokenDoesNotNameALocalUserThatIsNotLinked() throws Exception {
        assertThat(responseTo(claims().claim("login", "local"), key)).isEqualTo(200);
        secured.addUser("local");
        assertThat(responseTo(claims().claim("login", "local"), key)).isEqualTo(401);
    }

    @Test
    void aTokenWithUnexpectedClaimsIsRejected() throws Exception {
        assertThat(responseTo(claims().issuer("https://other.example.com"), key)).isEqualTo(401);
        assertThat(responseTo(claims().audience("somebody"), key)).isEqualTo(401);
        assertThat(responseTo(claims().claim("login", null), key)).isEqualTo(401);
        assertThat(responseTo(claims().expirationTime(null), key)).isEqualTo(401);
        assertThat(responseTo(claims().expirationTime(Date.from(SOON.minusSeconds(6_000))), key))
                .isEqualTo(401);
    }

    @Test
    void aTokenOfAnotherKeyIsRejected() throws Exception {
        ECKey other = new ECKeyGenerator(Curve.P_256).keyID("one").generate();

        assertThat(responseTo(claims(), other)).isEqualTo(401);
    }
}

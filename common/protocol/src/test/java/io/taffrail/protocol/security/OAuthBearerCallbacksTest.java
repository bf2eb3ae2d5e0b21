package io.taffrail.protocol.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.taffrail.kernel.access.AccessImage;
import io.taffrail.kernel.access.Principal;
import io.taffrail.kernel.config.ListenerSettings;
import io.taffrail.kernel.metadata.MetadataImage;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.security.SaslSession.Challenge;
import io.taffrail.protocol.security.SaslSession.Done;
import io.taffrail.protocol.security.SaslSession.Rejected;
import io.taffrail.protocol.security.SaslSession.Step;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OAuthBearerCallbacksTest {

    private static RsaJsonWebKey key;

    @TempDir Path directory;

    @BeforeAll
    static void generate() throws JoseException {
        key = key("first");
    }

    private static RsaJsonWebKey key(String id) throws JoseException {
        RsaJsonWebKey made = RsaJwkGenerator.generateJwk(2048);
        made.setKeyId(id);
        return made;
    }

    @Test
    void aTokenOfTheIssuerDeterminesTheUserAndTheExpiry() throws Exception {
        JwtValidator tokens = tokens(inFile());
        JwtClaims claims = claims("alice");

        var done = (Done) send(tokens, signed(claims, key));

        assertThat(done.identity().principal()).isEqualTo(Principal.user("alice"));
        assertThat(done.identity().untilMs())
                .isEqualTo(claims.getExpirationTime().getValueInMillis());
    }

    @Test
    void aTokenWithAnotherSignerOrAudienceIsRejected() throws Exception {
        Map<String, String> settings = inFile();
        settings.put("sasl.oauthbearer.expected.audience", "kafka");
        JwtValidator tokens = tokens(settings);
        JwtClaims claims = claims("alice");

        assertRejected(tokens, signed(claims, key));
        claims.setAudience("kafka");
        assertRejected(tokens, signed(claims, key("first")));
        assertThat(send(tokens, signed(claims, key))).isInstanceOf(Done.class);
    }

    @Test
    void withoutAnExpectedAudienceATokenForAnyServiceIsRejectedUnlessAllowed() throws Exception {
        Map<String, String> settings = inFile();
        JwtClaims claims = claims("alice");
        claims.setAudience("payroll");

        assertRejected(tokens(settings), signed(claims, key));
        settings.put("sasl.oauthbearer.allow.unverified.audience", "true");
        assertThat(send(tokens(settings), signed(claims, key))).isInstanceOf(Done.class);
        settings.put("sasl.oauthbearer.expected.audience", "kafka");
        assertRejected(tokens(settings), signed(claims, key));
    }

    @Test
    void anExpectedIssuerCanBeRequired() throws Exception {
        Map<String, String> settings = inFile();
        settings.put("sasl.oauthbearer.allow.unverified.issuer", "false");

        assertThatThrownBy(() -> tokens(settings))
                .hasMessageContaining("set sasl.oauthbearer.expected.issuer");
    }

    @Test
    void keysAreFetchedFromAUrlAndRefreshedForAnUnknownKey() throws Exception {
        var keys = new JsonWebKeySet(key);
        HttpServer issuer = issuer(keys);
        try {
            JwtValidator tokens =
                    tokens(
                            Map.of(
                                    "sasl.oauthbearer.jwks.endpoint.url",
                                    "http://127.0.0.1:%d/keys"
                                            .formatted(issuer.getAddress().getPort())));
            assertThat(send(tokens, signed(claims("alice"), key))).isInstanceOf(Done.class);

            RsaJsonWebKey next = key("next");
            keys.addJsonWebKey(next);
            // Keys are not refreshed immediately, regardless of the tokens that arrive.
            await().until(() -> send(tokens, signed(claims("bob"), next)) instanceof Done);
        } finally {
            issuer.stop(0);
        }
    }

    @Test
    void aListenerThatCannotValidateTokensIsRejected() {
        assertThatThrownBy(() -> tokens(Map.of()))
                .hasMessageContaining("listener KAFKA accepts tokens")
                .hasMessageContaining("sasl.oauthbearer.jwks.endpoint.url");
    }

    @Test
    void aRevokedKeyIsRejectedAfterTheRefreshTimeDespiteCacheHeaders() throws Exception {
        var keys = new JsonWebKeySet(key, key("next"));
        HttpServer issuer = issuer(keys);
        try {
            JwtValidator tokens =
                    tokens(
                            Map.of(
                                    "sasl.oauthbearer.jwks.endpoint.url",
                                    "http://127.0.0.1:%d/keys"
                                            .formatted(issuer.getAddress().getPort()),
                                    "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                                    "1000"));
            String token = signed(claims("alice"), key);
            await().atMost(Duration.ofMinutes(1)).until(() -> send(tokens, token) instanceof Done);
            keys.getJsonWebKeys().remove(key);
            await().atMost(Duration.ofMinutes(1))
                    .untilAsserted(
                            () -> assertThat(send(tokens, token)).isInstanceOf(Challenge.class));
        } finally {
            issuer.stop(0);
        }
    }

    private static HttpServer issuer(JsonWebKeySet keys) throws IOException {
        var issuer =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer.createContext(
                "/keys",
                request -> {
                    byte[] body = keys.toJson().getBytes(StandardCharsets.UTF_8);
                    request.getResponseHeaders().add("Cache-Control", "max-age=86400");
                    request.sendResponseHeaders(200, body.length);
                    request.getResponseBody().write(body);
                    request.close();
                });
        issuer.start();
        return issuer;
    }

    private Map<String, String> inFile() throws Exception {
        Path file =
                Files.writeString(directory.resolve("keys.json"), new JsonWebKeySet(key).toJson());
        var settings = new HashMap<String, String>();
        settings.put("sasl.oauthbearer.jwks.endpoint.url", file.toUri().toString());
        return settings;
    }

    private static JwtValidator tokens(Map<String, String> settings) {
        return new JwtValidator(
                new ListenerSettings(settings),
                "KAFKA",
                new LocalNames(settings, () -> MetadataImage.EMPTY));
    }

    private static JwtClaims claims(String user) {
        var claims = new JwtClaims();
        claims.setSubject(user);
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(5);
        return claims;
    }

    private static String signed(JwtClaims claims, RsaJsonWebKey by) throws JoseException {
        var token = new JsonWebSignature();
        token.setPayload(claims.toJson());
        token.setKey(by.getPrivateKey());
        token.setKeyIdHeaderValue(by.getKeyId());
        token.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        return token.getCompactSerialization();
    }

    /** In the format of RFC 7628. */
    private static Step send(JwtValidator tokens, String token) {
        String message = "n,,\u0001auth=Bearer " + token + "\u0001\u0001";
        return OAuthBearerCallbacks.begin(tokens, () -> AccessImage.EMPTY, Clock.system())
                .evaluate(message.getBytes(StandardCharsets.UTF_8));
    }

    /** The client first receives the reason, and must acknowledge it. */
    private static void assertRejected(JwtValidator tokens, String token) {
        String message = "n,,\u0001auth=Bearer " + token + "\u0001\u0001";
        SaslSession session =
                OAuthBearerCallbacks.begin(tokens, () -> AccessImage.EMPTY, Clock.system());
        var reason = (Challenge) session.evaluate(message.getBytes(StandardCharsets.UTF_8));
        assertThat(new String(reason.token(), StandardCharsets.UTF_8)).contains("invalid_token");
        assertThat(session.evaluate(new byte[] {1})).isInstanceOf(Rejected.class);
    }
}

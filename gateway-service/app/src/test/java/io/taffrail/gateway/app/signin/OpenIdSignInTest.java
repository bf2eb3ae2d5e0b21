package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.SignedJWT;
import com.sun.net.httpserver.HttpServer;
import io.taffrail.gateway.app.SecuredGateway;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.web.util.UriComponentsBuilder;

/** Users sign in through an OpenID Connect provider, which runs locally here. */
@Tag("slow")
class OpenIdSignInTest {

    private static final AtomicReference<String> NONCE = new AtomicReference<>("");

    private static HttpServer provider;
    private static String issuer;
    private static RSAKey key;
    private static SecuredGateway secured;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        key = new RSAKeyGenerator(2048).keyID("one").generate();
        provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        issuer = "http://localhost:" + provider.getAddress().getPort();
        respond(
                "/.well-known/openid-configuration",
                """
                {"issuer":"%1$s","authorization_endpoint":"%1$s/authorize","token_endpoint":"%1$s/token",
                 "jwks_uri":"%1$s/keys","subject_types_supported":["public"]}
                """
                        .formatted(issuer));
        respond("/keys", new JWKSet(key.toPublicJWK()).toString());
        provider.createContext(
                "/token",
                exchange -> {
                    byte[] body = token().getBytes(StandardCharsets.UTF_8);
                    exchange.getResponseHeaders().set("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        provider.start();
        Path secret = Files.writeString(directory.resolve("secret"), "of the client");
        String settings = "taffrail.gateway.sign-in.open-id-";
        secured =
                SecuredGateway.start(
                        Map.of(
                                settings + "issuer",
                                issuer,
                                settings + "client",
                                "taffrail",
                                settings + "secret-file",
                                secret.toString(),
                                settings + "user-claim",
                                "login"));
    }

    @AfterAll
    static void stop() {
        secured.close();
        provider.stop(0);
    }

    private static void respond(String path, String body) {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        provider.createContext(
                path,
                exchange -> {
                    exchange.getResponseHeaders().set("Content-Type", "application/json");
                    exchange.sendResponseHeaders(200, bytes.length);
                    exchange.getResponseBody().write(bytes);
                    exchange.close();
                });
    }

    /** The provider's token response for an authorization code. */
    private static String token() {
        Instant now = Instant.now();
        var id =
                new SignedJWT(
                        new JWSHeader.Builder(JWSAlgorithm.RS256).keyID("one").build(),
                        new JWTClaimsSet.Builder()
                                .issuer(issuer)
                                .subject("4711")
                                .audience("taffrail")
                                .claim("login", "root")
                                .claim("nonce", NONCE.get())
                                .issueTime(Date.from(now))
                                .expirationTime(Date.from(now.plusSeconds(60)))
                                .build());
        try {
            id.sign(new RSASSASigner(key));
        } catch (com.nimbusds.jose.JOSEException e) {
            throw new IllegalStateException(e);
        }
        return "{\"access_token\":\"a\",\"token_type\":\"Bearer\",\"expires_in\":60,\"id_token\":\""
                + id.serialize()
                + "\"}";
    }

    private static String cookie(HttpResponse<String> response, String name) {
        return response.headers().allValues("Set-Cookie").stream()
                .filter(cookie -> cookie.startsWith(name + "=") && !cookie.startsWith(name + "=;"))
                .map(cookie -> cookie.substring(0, cookie.indexOf(';')))
                .findFirst()
                .orElseThrow();
    }

    /** The query of the gateway's redirect, and the cookie that the browser stores. */
    private record Left(Map<String, String> query, String cookie) {}

    private static Left leave() throws Exception {
        HttpResponse<String> response = secured.get("/ui/v1/session/openid/provider");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(302);
        URI there = URI.create(response.headers().firstValue("Location").orElseThrow());
        assertThat(there.toString()).startsWith(issuer + "/authorize");
        Map<String, String> query =
                UriComponentsBuilder.fromUri(there).build().getQueryParams().toSingleValueMap();
        NONCE.set(query.get("nonce"));
        return new Left(query, cookie(response, "taffrail-openid"));
    }

    @Test
    void aUserWhoReturnsFromTheProviderIsSignedIn() throws Exception {
        Left left = leave();
        assertThat(left.query()).containsKeys("code_challenge", "nonce");

        HttpResponse<String> back =
                secured.get(
                        "/ui/v1/session/code/provider?code=c&state=" + left.query().get("state"),
                        "Cookie",
                        left.cookie());

        assertThat(back.headers().firstValue("Location")).hasValue("../../../");
        String session = cookie(back, "taffrail-session");
        assertThat(secured.get("/ui/v1/session", "Cookie", session).body())
                .contains("\"hasOpenId\":true", "\"user\":\"root\"");
    }

    @Test
    void behindAProxyTheBrowserReturnsBelowItsPrefix() throws Exception {
        List<String> proxy =
                List.of(
                        "X-Forwarded-Host",
                        "example.org",
                        "X-Forwarded-Proto",
                        "https",
                        "X-Forwarded-Prefix",
                        "/kafka");
        HttpResponse<String> left =
                secured.get("/ui/v1/session/openid/provider", proxy.toArray(String[]::new));
        Map<String, String> query =
                UriComponentsBuilder.fromUriString(
                                left.headers().firstValue("Location").orElseThrow())
                        .build()
                        .getQueryParams()
                        .toSingleValueMap();
        NONCE.set(query.get("nonce"));

        assertThat(query)
                .containsEntry(
                        "redirect_uri", "https://example.org/kafka/ui/v1/session/code/provider");
        assertThat(left.headers().firstValue("Set-Cookie").orElseThrow())
                .contains("Path=/kafka/ui/v1/session/;", "Secure");

        List<String> headers = new ArrayList<>(proxy);
        headers.addAll(List.of("Cookie", cookie(left, "taffrail-openid")));
        HttpResponse<String> back =
                secured.get(
                        "/ui/v1/session/code/provider?code=c&state=" + query.get("state"),
                        headers.toArray(String[]::new));

        assertThat(back.headers().firstValue("Location")).hasValue("../../../");
        assertThat(cookie(back, "taffrail-session")).isNotEmpty();
    }

    @Test
    void aCallbackWithoutAPriorRedirectGoesToTheSignInPage() throws Exception {
        HttpResponse<String> response = secured.get("/ui/v1/session/code/provider?code=c&state=x");

        assertThat(response.headers().firstValue("Location")).hasValue("../../../?sign-in=refused");
        assertThat(response.headers().firstValue("Set-Cookie").orElse(""))
                .doesNotContain("taffrail-session");
    }
}

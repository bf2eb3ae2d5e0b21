package io.taffrail.gateway.app.signin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.taffrail.gateway.app.SecuredGateway;
import io.taffrail.gateway.ws.RawSocket;
import io.taffrail.gateway.ws.SocketProbe;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Support for web pages, which cannot set headers or see the status of a handshake. */
@Tag("slow")
class TokensInBrowsersTest {
    private static final String PAGE = "https://shop.example";
    private static final String PROTOCOL = "json.v1.taffrail.io";
    private static final String EVENTS = "/topics/carts/sse?from=earliest&access_token=%s&limit=1";
    private static final String ROOT = SecuredGateway.basic(SecuredGateway.ROOT);

    @TempDir private static Path logs;
    private static SecuredGateway secured;

    @BeforeAll
    static void start() throws Exception {
        secured =
                SecuredGateway.start(
                        Map.of(
                                "taffrail.gateway.allowed-origins", PAGE,
                                "server.tomcat.accesslog.enabled", true,
                                "server.tomcat.accesslog.buffered", false,
                                "server.tomcat.accesslog.rotate", false,
                                "server.tomcat.accesslog.directory", logs));
        secured.gateway().cluster().addTopic("carts", 1);
        for (String key : new String[] {"c2", "c1"}) {
            secured.send(
                    "POST", "/topics/carts/records?key=" + key, "of " + key, "Authorization", ROOT);
        }
    }

    @AfterAll
    static void stop() {
        secured.close();
    }

    private static String issue(String path, String body, String field) throws Exception {
        var response =
                secured.send(
                        "POST",
                        path,
                        body,
                        "Authorization",
                        ROOT,
                        "Content-Type",
                        "application/json");
        return JsonMapper.shared().readTree(response.body()).get(field).asString();
    }

    private static String token(int seconds) throws Exception {
        String body =
                "{\"topic\":\"carts\",\"operations\":[\"READ\",\"WRITE\"],\"key\":\"c1\",\"expires_in\":%d}";
        return issue("/tokens", body.formatted(seconds), "token");
    }

    private static String asProtocol(String token) {
        return "base64url.bearer.authorization.taffrail.io."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(token.getBytes(UTF_8));
    }

    @Test
    void anEventStreamAcceptsATokenInItsQueryAndNeverEchoesIt() throws Exception {
        String token = token(600);

        assertThat(secured.get(EVENTS.formatted(token)).body())
                .contains("of c1")
                .doesNotContain("of c2");
        for (String path :
                new String[] {
                    EVENTS + "&isolation=no",
                    EVENTS.replace("%s", "%sx"),
                    "/v3/clusters?access_token=%s"
                }) {
            HttpResponse<String> rejected = secured.get(path.formatted(token));
            assertThat(rejected.statusCode()).isBetween(400, 403);
            assertThat(rejected.body() + rejected.headers()).doesNotContain(token);
        }
        Path log = logs.resolve("access_log.log");
        await().until(() ->
                Files.readString(log).contains("/sse?from=earliest&limit=1&isolation=no"));
        assertThat(Files.readString(log)).doesNotContain(token);
    }

    @Test
    void aQueryAcceptsNeitherAnApiKeyNorATokenForAWrite() throws Exception {
        String key = issue("/v3/clusters/local/api-keys", "{}", "key");

        for (var response :
                List.of(
                        secured.get(EVENTS.formatted(key)),
                        secured.send(
                                "POST",
                                "/topics/carts/records?key=c1&access_token=" + token(600),
                                "x"))) {
            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(response.body()).contains("only a browser token, and only for GET");
        }
    }

    @Test
    void anExpiredTokenClosesASocketWith4401EvenInTheHandshakeOfAPage() throws Exception {
        String token = asProtocol(token(3));
        try (var open = SocketProbe.open(secured.gateway(), "/topics/carts/ws", PROTOCOL, token)) {
            assertThat(open.closeCode()).isEqualTo(4401);
            assertThat(open.closeReason())
                    .startsWith("the token expired at")
                    .doesNotContain(SecuredGateway.ROOT);
        }
        String offer = "Sec-WebSocket-Protocol: " + PROTOCOL + ", " + token;

        try (var page =
                RawSocket.open(secured.gateway(), "/topics/carts/ws", offer, "Origin: " + PAGE)) {
            byte[] close = page.read(0x88);
            assertThat(ByteBuffer.wrap(close).getShort()).isEqualTo((short) 4401);
            assertThat(new String(close, UTF_8)).contains("the token expired at");
        }
        try (var program = RawSocket.connect(secured.gateway(), "/topics/carts/ws", offer)) {
            assertThat(program.head()).startsWith("HTTP/1.1 401");
        }
    }

    @Test
    void aRejectedSubprotocolIsReportedWithoutTheToken() throws Exception {
        String token = asProtocol(token(600));

        assertThat(secured.get("/ws", "Sec-WebSocket-Protocol", "chat, " + token).body())
                .contains("subprotocol chat, (token) is not supported")
                .doesNotContain(token);
    }

    @Test
    void everyOriginImportsTheClientWithoutCredentials() throws Exception {
        for (String origin : new String[] {PAGE, "https://other.example"}) {
            HttpResponse<String> script = secured.get("/client.js", "Origin", origin);

            assertThat(script.body()).contains("as Taffrail");
            assertThat(script.headers().allValues("Access-Control-Allow-Origin"))
                    .containsExactly("*");
            assertThat(script.headers().firstValue("Content-Type").orElseThrow())
                    .startsWith("text/javascript");
            String tag = script.headers().firstValue("ETag").orElseThrow();
            assertThat(secured.get("/client.js", "If-None-Match", tag).statusCode()).isEqualTo(304);
        }
    }
}

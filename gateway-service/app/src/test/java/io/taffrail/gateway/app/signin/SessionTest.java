package io.taffrail.gateway.app.signin;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.SecuredGateway;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Dashboard sessions. */
@Tag("slow")
class SessionTest {

    private static final String SESSION = "/ui/v1/session";
    private static final String FORM = "application/x-www-form-urlencoded";
    private static SecuredGateway one;
    private static SecuredGateway two;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "known to all nodes");
        Map<String, Object> shared =
                Map.of("taffrail.security.node-secret-file", secret.toString());
        one = SecuredGateway.start(shared);
        two = SecuredGateway.start(shared);
        two.takeUser(SecuredGateway.ROOT, one);
    }

    @AfterAll
    static void stop() {
        one.close();
        two.close();
    }

    private static HttpResponse<String> signIn(String user, String password) throws Exception {
        return one.send(
                "POST",
                SESSION,
                "username=%s&password=%s".formatted(user, password),
                "Content-Type",
                FORM);
    }

    /** The cookie as a browser sends it back. */
    private static String cookie(HttpResponse<String> response) {
        String set = response.headers().firstValue("Set-Cookie").orElseThrow();
        return set.substring(0, set.indexOf(';'));
    }

    @Test
    void theCookieIsHttpOnlyAndSameSite() throws Exception {
        HttpResponse<String> response = signIn("root", "toor");

        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                .contains("HttpOnly", "SameSite=Strict", "Path=/", "Max-Age=43200")
                .doesNotContain("toor");
    }

    @Test
    void aPasswordInTheQueryOpensNoSession() throws Exception {
        HttpResponse<String> response =
                one.send("POST", SESSION + "?password=toor", "username=root", "Content-Type", FORM);

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
    }

    @Test
    void aSessionIsValidAtEveryGatewayThatKnowsTheSecret() throws Exception {
        String cookie = cookie(signIn("root", "toor"));

        for (SecuredGateway gateway : new SecuredGateway[] {one, two}) {
            assertThat(gateway.get("/ui/v1/overview", "Cookie", cookie).statusCode())
                    .isEqualTo(200);
            assertThat(gateway.get(SESSION, "Cookie", cookie).body())
                    .contains("\"user\":\"root\"", "\"ALTER\"");
        }
    }

    @Test
    void aWrongPasswordOpensNoSession() throws Exception {
        HttpResponse<String> response = signIn("root", "wrong");

        assertThat(response.statusCode()).isEqualTo(401);
        assertThat(response.headers().firstValue("Set-Cookie")).isEmpty();
        assertThat(response.headers().allValues("WWW-Authenticate"))
                .as("a browser would open a window of its own")
                .noneMatch(offer -> offer.startsWith("Basic"));
    }

    @Test
    void aNewPasswordEndsTheSessionsOfTheOldOne() throws Exception {
        one.addUser("dave");
        String cookie = cookie(signIn("dave", "evad"));
        assertThat(one.get("/ui/v1/topics", "Cookie", cookie).statusCode()).isEqualTo(200);

        one.setPassword("dave", "other");

        assertThat(one.get("/ui/v1/topics", "Cookie", cookie).statusCode()).isEqualTo(401);
    }

    @Test
    void signingOutClearsTheCookie() throws Exception {
        String cookie = cookie(signIn("root", "toor"));

        HttpResponse<String> response = one.send("DELETE", SESSION, "", "Cookie", cookie);

        assertThat(response.statusCode()).isEqualTo(204);
        assertThat(response.headers().firstValue("Set-Cookie").orElseThrow())
                .startsWith("taffrail-session=;")
                .contains("Max-Age=0");
    }

    @Test
    void aModifiedCookieIsInvalid() throws Exception {
        String cookie = cookie(signIn("root", "toor"));
        String changed = cookie.substring(0, cookie.length() - 4) + "AAAA";

        assertThat(one.get("/ui/v1/overview", "Cookie", changed).statusCode()).isEqualTo(401);
    }

    @Test
    void theSessionIsNotValidForOtherOrigins() throws Exception {
        try (SecuredGateway shared =
                SecuredGateway.start(
                        Map.of("taffrail.gateway.allowed-origins", "https://app.example.com"))) {
            HttpResponse<String> signedIn =
                    shared.send(
                            "POST", SESSION, "username=root&password=toor", "Content-Type", FORM);
            String cookie = cookie(signedIn);

            HttpResponse<String> response =
                    shared.get("/topics", "Cookie", cookie, "Origin", "https://app.example.com");

            assertThat(response.statusCode()).isEqualTo(401);
            assertThat(shared.get("/topics", "Cookie", cookie).statusCode()).isEqualTo(200);
        }
    }
}

package io.taffrail.gateway.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.taffrail.gateway.app.MemoryGateway;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the built dashboard is served to a browser. */
@Tag("slow")
class DashboardTest {

    private static final Pattern SCRIPT = Pattern.compile("src=\"([^\"]*assets/[^\"]+\\.js)\"");

    private static final Pattern STYLE = Pattern.compile("href=\"([^\"]*assets/[^\"]+\\.css)\"");

    private static MemoryGateway gateway;
    private static HttpProbe http;

    @BeforeAll
    static void start() {
        gateway = MemoryGateway.start(Map.of());
        http = new HttpProbe(gateway);
    }

    @AfterAll
    static void stop() {
        gateway.close();
    }

    @Test
    void theRootRedirectsToThePage() throws Exception {
        HttpResponse<String> root = http.get("/");

        assertThat(root.statusCode()).isEqualTo(302);
        String place = root.headers().firstValue("Location").orElseThrow();
        assertThat(URI.create("http://localhost/").resolve(place).getPath()).isEqualTo("/ui/");
        assertThat(URI.create("http://localhost/kafka/").resolve(place).getPath())
                .isEqualTo("/kafka/ui/");
        assertThat(http.get("/ui/").body()).contains("<title>Taffrail</title>");
    }

    @Test
    void everyDashboardPathServesThePage() throws Exception {
        for (String address :
                new String[] {
                    "/ui/topics",
                    "/ui/topics/a.b/records?from=-50",
                    "/ui/groups/50%25",
                    "/ui/groups/a%2F..%2Fb",
                    "/ui/groups/WEB-INF"
                }) {
            HttpResponse<String> page = http.get(address, "Accept", "text/html");

            assertThat(page.statusCode()).as(address).isEqualTo(200);
            assertThat(page.body()).as(address).contains("<title>Taffrail</title>");
            assertThat(page.headers().firstValue("Cache-Control")).hasValue("no-cache");
        }
    }

    @Test
    void anUnknownApiPathDoesNotServeThePage() throws Exception {
        assertThat(http.get("/ui/v1/nothing", "Accept", "text/html").statusCode()).isEqualTo(404);
    }

    @Test
    void theManualIsServedWithRelativeRedirects() throws Exception {
        assertThat(http.get("/ui/manual").headers().firstValue("Location").orElseThrow())
                .isEqualTo("manual/index.html");
        assertThat(http.get("/ui/manual/").headers().firstValue("Location").orElseThrow())
                .isEqualTo("index.html");
        assertThat(http.get("/ui/manual/guides/standby.html").statusCode()).isEqualTo(200);
        assertThat(http.get("/ui/manual/gone.html").statusCode()).isEqualTo(404);
    }

    @Test
    void aMissingAssetDoesNotServeThePage() throws Exception {
        assertThat(http.get("/ui/assets/gone.js").statusCode()).isEqualTo(404);
    }

    @Test
    void assetsAreCachedAsImmutableAndThePageIsRevalidated() throws Exception {
        HttpResponse<String> asset = http.get(script("/ui/"));

        assertThat(asset.statusCode()).isEqualTo(200);
        assertThat(asset.headers().firstValue("Cache-Control"))
                .hasValueSatisfying(value -> assertThat(value).contains("immutable"));
    }

    @Test
    void scriptsAndStylesAreCompressed() throws Exception {
        String style = asset("/ui/", STYLE);
        for (String path : new String[] {script("/ui/"), style}) {
            HttpResponse<String> plain = http.get(path);
            HttpResponse<String> packed = http.get(path, "Accept-Encoding", "gzip, deflate, br");

            assertThat(plain.headers().firstValue("Content-Encoding")).isEmpty();
            assertThat(packed.headers().firstValue("Content-Encoding")).hasValue("gzip");
            assertThat(packed.headers().allValues("Vary")).contains("Accept-Encoding");
            assertThat(packed.headers().firstValue("Content-Type"))
                    .isEqualTo(plain.headers().firstValue("Content-Type"));
            assertThat(packed.headers().firstValueAsLong("Content-Length").orElseThrow())
                    .isLessThan(
                            plain.headers().firstValueAsLong("Content-Length").orElseThrow() / 2);
        }
    }

    @Test
    void dashboardResponsesAreCompressedAndStreamsAreNot() throws Exception {
        String settings = "/v3/clusters/memory-cluster-id/brokers/1/configs";
        http.post("/topics/packed/records", "x".repeat(5_000));

        HttpResponse<byte[]> packed =
                HttpProbe.CLIENT.send(
                        http.request(
                                "GET",
                                settings,
                                BodyPublishers.noBody(),
                                "Accept-Encoding",
                                "gzip"),
                        BodyHandlers.ofByteArray());

        assertThat(packed.headers().firstValue("Content-Encoding")).hasValue("gzip");
        assertThat(new GZIPInputStream(new ByteArrayInputStream(packed.body())).readAllBytes())
                .isEqualTo(http.get(settings).body().getBytes(StandardCharsets.UTF_8));
        assertThat(
                        http.get(
                                        "/topics/packed/sse?from=earliest&limit=1",
                                        "Accept-Encoding",
                                        "gzip")
                                .headers()
                                .firstValue("Content-Encoding"))
                .isEmpty();
    }

    @Test
    void theScriptResolvesFromEveryPathAndBelowAProxyPrefix() throws Exception {
        assertThat(script("/ui/topics/a.b/records")).isEqualTo(script("/ui/"));
        assertThat(http.get("/ui/topics/a.b/records").body()).doesNotContain("=\"/ui/");
    }

    private static String script(String page) throws Exception {
        return asset(page, SCRIPT);
    }

    private static String asset(String page, Pattern reference) throws Exception {
        Matcher asset = reference.matcher(http.get(page).body());
        assertThat(asset.find()).isTrue();
        return gateway.uri(page).resolve(asset.group(1)).getPath();
    }

    @Test
    void theContentSecurityPolicyBlocksOtherOrigins() throws Exception {
        String page = http.get("/ui/").body();

        assertThat(http.get("/ui/").headers().firstValue("Content-Security-Policy"))
                .hasValueSatisfying(policy ->
                        assertThat(policy)
                                .contains("script-src 'self'")
                                .contains("frame-ancestors 'none'"));
        assertThat(page).doesNotContain("http://").doesNotContain("https://");
    }

    @Test
    void theDashboardDoesNotShadowApiPaths() throws Exception {
        HttpResponse<String> topics = http.get("/topics", "Accept", "text/html");

        assertThat(topics.body()).doesNotContain("<title>");
    }
}

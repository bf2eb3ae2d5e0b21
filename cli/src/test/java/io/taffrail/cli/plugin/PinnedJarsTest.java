package io.taffrail.cli.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Installations from a local server, which acts as a mirror and as a proxy. */
class PinnedJarsTest {

    /** The SHA-256 of "abc", from FIPS 180-2. */
    private static final String ABC =
            "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";

    private static final String LOGIN =
            "Basic "
                    + Base64.getEncoder()
                            .encodeToString("me:s@cret".getBytes(StandardCharsets.UTF_8));

    @TempDir Path directory;

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private HttpServer server;
    private String address;
    private String repository;
    private Path plugin;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        address = "127.0.0.1:" + server.getAddress().getPort();
        repository = "http://me:s%40cret@" + address + "/maven/";
        plugin = directory.resolve("plugins/sink");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        String url = exchange.getRequestURI().toString();
        boolean isProxied = exchange.getRequestURI().isAbsolute();
        if (!LOGIN.equals(
                exchange.getRequestHeaders()
                        .getFirst(isProxied ? "Proxy-Authorization" : "Authorization"))) {
            exchange.getResponseHeaders()
                    .add(
                            isProxied ? "Proxy-Authenticate" : "WWW-Authenticate",
                            "Basic realm=\"r\"");
            exchange.sendResponseHeaders(isProxied ? 407 : 401, -1);
            return;
        }
        requests.add(url);
        exchange.getResponseHeaders().add("Location", "a.jar");
        exchange.sendResponseHeaders(
                url.contains("missing") ? 404 : url.contains("moved") ? 302 : 200, 0);
        exchange.getResponseBody()
                .write((url.contains("changed") ? "abd" : "abc").getBytes(StandardCharsets.UTF_8));
        exchange.getResponseBody().flush();
        if (!url.contains("stalled")) {
            exchange.close();
        }
    }

    private Optional<Path> install(String... names) throws IOException {
        var jars =
                new PinnedJars(
                        Path.of("plugins/sink"),
                        repository,
                        Stream.of(names)
                                .map(name -> new PinnedJars.Jar(ABC, 3, "g/" + name))
                                .toList());
        Duration silenceMax = Duration.ofSeconds(List.of(names).contains("stalled.jar") ? 1 : 30);
        try (var downloads = new Downloads(new ProxyVariables(environment), silenceMax)) {
            return new ConnectHome(directory).install(jars, downloads);
        }
    }

    @Test
    void aSecondInstallationDownloadsNothingAndKeepsAnAddedDriver() throws IOException {
        install("a.jar", "b.jar");
        Files.writeString(plugin.resolve("driver.jar"), "mine");
        install("a.jar", "b.jar");

        assertThat(requests).containsExactly("/maven/g/a.jar", "/maven/g/b.jar");
        assertThat(plugin.toFile().list()).containsOnly("a.jar", "b.jar", "driver.jar");
    }

    @Test
    void otherContentsAreReplacedButNeverDeleted() throws IOException {
        install("a.jar");
        Files.writeString(plugin.resolve("a.jar"), "patched");

        Path first = install("a.jar").orElseThrow();
        Path second = install("moved.jar").orElseThrow();

        assertThat(first.resolve("a.jar")).hasContent("patched");
        assertThat(second.resolve("a.jar")).hasContent("abc");
        assertThat(plugin.toFile().list()).containsOnly("moved.jar");
    }

    @ParameterizedTest
    @CsvSource({
        "missing.jar, status 404",
        "changed.jar, has the SHA-256",
        "stalled.jar, timed out"
    })
    void aFailedDownloadKeepsTheInstalledVersion(String jar, String reason) throws IOException {
        install("a.jar");

        assertThatThrownBy(() -> install("b.jar", jar))
                .hasMessageContainingAll(jar, reason)
                .hasMessageNotContaining("cret");
        assertThat(plugin.toFile().list()).containsOnly("a.jar");
        assertThat(directory.resolve(".installing")).doesNotExist();
    }

    @Test
    void theFilesOfAKilledInstallationAreDiscarded() throws IOException {
        Files.writeString(
                Files.createDirectory(directory.resolve(".installing")).resolve("half.jar"), "a");

        install("a.jar");

        assertThat(plugin.toFile().list()).containsOnly("a.jar");
    }

    @Test
    void aProxyIsUsedUnlessTheHostIsExempt() throws IOException {
        environment.put("http_proxy", "me:s%40cret@" + address);
        install("a.jar");
        environment.put("NO_PROXY", ".example.org, 127.0.0.1");
        install("b.jar");

        assertThat(requests)
                .containsExactly("http://" + address + "/maven/g/a.jar", "/maven/g/b.jar");
    }

    @Test
    void anExemptionCoversADomainAndItsSubdomains() {
        var proxies =
                new ProxyVariables(Map.of("HTTPS_PROXY", "proxy:3128", "no_proxy", ".example.org"));

        assertThat(proxies.proxyFor("https", "maven.EXAMPLE.org")).isEmpty();
        assertThat(proxies.proxyFor("https", "notexample.org"))
                .hasValue(URI.create("http://proxy:3128"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "file://"})
    void aRepositoryCanBeADirectory(String scheme) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("my files/g")).resolve("a.jar"), "abc");
        repository = scheme + directory.resolve("my files");

        install("a.jar");

        assertThat(plugin.resolve("a.jar")).hasContent("abc");
    }
}

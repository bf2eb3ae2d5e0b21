package io.taffrail.cli.plugin;

import io.taffrail.certificate.FailureCauses;
import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.cli.command.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.apache.hc.client5.http.auth.AuthScope;
import org.apache.hc.client5.http.auth.UsernamePasswordCredentials;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.DefaultSchemePortResolver;
import org.apache.hc.client5.http.impl.auth.BasicCredentialsProvider;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.impl.routing.DefaultRoutePlanner;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.protocol.HttpContext;
import org.apache.hc.core5.util.Timeout;
import org.jspecify.annotations.Nullable;

/**
 * Copies and verifies files from a server or a directory. The JDK's HTTP client is not used: it has
 * no timeout for a stalled body, and by default sends no password to the proxy of a TLS connection.
 */
final class Downloads implements AutoCloseable {

    private final ProxyVariables proxies;
    private final BasicCredentialsProvider credentials = new BasicCredentialsProvider();
    private final CloseableHttpClient client;

    /**
     * @param silenceMax how long a server may send nothing
     */
    Downloads(ProxyVariables proxies, Duration silenceMax) {
        this.proxies = proxies;
        var timeouts =
                ConnectionConfig.custom()
                        .setConnectTimeout(Timeout.of(silenceMax))
                        .setSocketTimeout(Timeout.of(silenceMax))
                        .build();
        var connections =
                PoolingHttpClientConnectionManagerBuilder.create()
                        .setTlsSocketStrategy(
                                new DefaultClientTlsStrategy(TrustedAuthorities.context()))
                        .setDefaultConnectionConfig(timeouts)
                        .build();
        client =
                HttpClients.custom()
                        .setConnectionManager(connections)
                        .setRoutePlanner(new Routes())
                        .setDefaultCredentialsProvider(credentials)
                        // A server can label a .tar.gz as compressed content.
                        .disableContentCompression()
                        .build();
    }

    /** Selects the proxy again after each redirect. */
    private final class Routes extends DefaultRoutePlanner {

        Routes() {
            super(DefaultSchemePortResolver.INSTANCE);
        }

        @Override
        protected @Nullable HttpHost determineProxy(HttpHost target, HttpContext context) {
            Optional<URI> proxy = proxies.proxyFor(target.getSchemeName(), target.getHostName());
            proxy.ifPresent(Downloads.this::addCredentials);
            return proxy.map(Downloads::host).orElse(null);
        }
    }

    /** The file that a source names, or none if it is on a server. */
    static Optional<Path> localFile(String source) {
        if (source.startsWith("file:")) {
            return Optional.of(Path.of(URI.create(source.replace(" ", "%20"))));
        }
        return source.contains("://") ? Optional.empty() : Optional.of(Path.of(source));
    }

    /**
     * @param source a URL or a path
     * @param progress receives the size of each piece, in bytes
     * @throws CommandFailure if the download fails or has another checksum
     */
    void copy(String source, String sha256, Path target, LongConsumer progress) throws IOException {
        Optional<Path> file = localFile(source);
        if (file.isPresent()) {
            progress.accept(Files.size(Files.copy(file.get(), target)));
        } else {
            download(source, target, progress);
        }
        String actual = Checksums.sha256(target);
        if (!actual.equals(sha256)) {
            throw new CommandFailure(
                    "%s has the SHA-256 %s, but %s is expected, so it was not installed. Check its source, and any mirror or proxy."
                            .formatted(HttpUrls.printable(source), actual, sha256));
        }
    }

    private void download(String source, Path target, LongConsumer progress) throws IOException {
        addCredentials(HttpUrls.parse(source, "The URL to download from"));
        try (OutputStream out = Files.newOutputStream(target)) {
            client.execute(
                    new HttpGet(HttpUrls.withoutUser(source)),
                    response -> {
                        if (response.getCode() != 200) {
                            throw failure(source, "the response has status " + response.getCode());
                        }
                        InputStream in = response.getEntity().getContent();
                        byte[] piece = new byte[1 << 16];
                        for (int length = in.read(piece); length >= 0; length = in.read(piece)) {
                            out.write(piece, 0, length);
                            progress.accept(length);
                        }
                        return target;
                    });
        } catch (IOException e) {
            throw failure(source, FailureCauses.describe(e));
        }
    }

    private static CommandFailure failure(String source, String reason) {
        return new CommandFailure(
                "Cannot download %s: %s. Retry, or set HTTPS_PROXY to a proxy or MVNW_REPOURL to a mirror of Maven Central. Without internet access, see docs/guides/connector-plugins.md."
                        .formatted(HttpUrls.printable(source), reason));
    }

    private void addCredentials(URI url) {
        if (url.getUserInfo() != null) {
            String[] parts = url.getUserInfo().split(":", 2);
            credentials.setCredentials(
                    new AuthScope(host(url)),
                    new UsernamePasswordCredentials(
                            parts[0], (parts.length > 1 ? parts[1] : "").toCharArray()));
        }
    }

    private static HttpHost host(URI url) {
        int defaultPort = url.getScheme().equalsIgnoreCase("https") ? 443 : 80;
        return new HttpHost(
                url.getScheme(), url.getHost(), url.getPort() < 0 ? defaultPort : url.getPort());
    }

    @Override
    public void close() throws IOException {
        client.close();
    }
}

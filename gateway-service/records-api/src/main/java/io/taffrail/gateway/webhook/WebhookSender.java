package io.taffrail.gateway.webhook;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.taffrail.certificate.TrustedAuthorities;
import io.taffrail.gateway.delivery.Attempt;
import io.taffrail.gateway.delivery.AttemptOutcome;
import io.taffrail.gateway.delivery.Message;
import io.taffrail.kernel.access.Webhook;
import io.taffrail.kernel.runtime.Clock;
import io.taffrail.protocol.records.RecordHeader;
import io.taffrail.protocol.security.ConnectionFailures;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.URI;
import java.net.UnknownHostException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ClientProtocolException;
import org.apache.hc.client5.http.DnsResolver;
import org.apache.hc.client5.http.classic.methods.HttpPost;
import org.apache.hc.client5.http.config.ConnectionConfig;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.client5.http.impl.classic.HttpClients;
import org.apache.hc.client5.http.impl.io.ManagedHttpClientConnectionFactory;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManager;
import org.apache.hc.client5.http.impl.io.PoolingHttpClientConnectionManagerBuilder;
import org.apache.hc.client5.http.protocol.HttpClientContext;
import org.apache.hc.client5.http.ssl.DefaultClientTlsStrategy;
import org.apache.hc.client5.http.utils.DateUtils;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.EndpointDetails;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http.HttpHost;
import org.apache.hc.core5.http.MessageConstraintException;
import org.apache.hc.core5.http.NoHttpResponseException;
import org.apache.hc.core5.http.config.Http1Config;
import org.apache.hc.core5.http.io.entity.ByteArrayEntity;
import org.apache.hc.core5.http.io.entity.HttpEntityWrapper;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.util.TimeValue;
import org.slf4j.LoggerFactory;

/**
 * Signs and sends requests. The minimal client has no redirects, retries, cookies, proxies or
 * decompression, and connects only to addresses that the allow-list has just checked. Thread-safe.
 */
final class WebhookSender implements AutoCloseable {

    /** The timeout of a whole request, including connecting and reading the response body. */
    static final int TIMEOUT_MS = 15_000;

    private static final int CONNECT_TIMEOUT_S = 5;
    private static final int IDLE_S = 30;
    private static final int KEPT_BYTES = 200;

    /** A longer body is not read to its end, and the connection is closed instead. */
    private static final int DISCARDED_BYTES_MAX = 64 * 1024;

    private static final int HEADERS_MAX = 64;
    private static final int HEADER_BYTES_MAX = 8 * 1024;

    /**
     * @param isOperators whether its failures belong in the gateway's log, unlike a customer's
     */
    record Endpoint(
            URI url,
            List<Webhook.Secret> secrets,
            Map<String, String> headers,
            boolean isOperators) {}

    private final ConnectionFailures failures =
            new ConnectionFailures(LoggerFactory.getLogger(WebhookSender.class));
    private final Clock clock;
    private final CloseableHttpClient client;

    /** Its connections serve one request each, so they are never stale. */
    private final CloseableHttpClient retryClient;

    private final ScheduledThreadPoolExecutor timers =
            new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("webhook-timeouts").daemon().factory());

    /**
     * @param connectionsMax at least the number of requests in flight, so that none waits
     */
    WebhookSender(AllowList targets, AllowList.Resolver resolver, int connectionsMax, Clock clock) {
        this.clock = clock;
        PoolingHttpClientConnectionManager pool = pool(targets, resolver, connectionsMax);
        this.client = HttpClients.createMinimal(pool);
        this.retryClient = HttpClients.createMinimal(pool(targets, resolver, connectionsMax));
        timers.setRemoveOnCancelPolicy(true);
        var _ =
                timers.scheduleWithFixedDelay(
                        () -> pool.closeIdle(TimeValue.ofSeconds(IDLE_S)),
                        IDLE_S,
                        IDLE_S,
                        TimeUnit.SECONDS);
    }

    private static PoolingHttpClientConnectionManager pool(
            AllowList targets, AllowList.Resolver resolver, int connectionsMax) {
        return PoolingHttpClientConnectionManagerBuilder.create()
                .setDnsResolver(new CheckedResolver(targets, resolver))
                .setHappyEyeballsEnabled(false)
                .setTlsSocketStrategy(new DefaultClientTlsStrategy(TrustedAuthorities.context()))
                .setMaxConnTotal(connectionsMax)
                .setMaxConnPerRoute(connectionsMax)
                .setConnectionFactory(
                        ManagedHttpClientConnectionFactory.builder()
                                .http1Config(
                                        Http1Config.custom()
                                                .setMaxHeaderCount(HEADERS_MAX)
                                                .setMaxLineLength(HEADER_BYTES_MAX)
                                                .build())
                                .build())
                .setDefaultConnectionConfig(
                        ConnectionConfig.custom()
                                .setConnectTimeout(CONNECT_TIMEOUT_S, TimeUnit.SECONDS)
                                .setValidateAfterInactivity(500, TimeUnit.MILLISECONDS)
                                .setTimeToLive(5, TimeUnit.MINUTES)
                                .build())
                .build();
    }

    /**
     * Blocks a virtual thread, and is cancelled by an interrupt. The caller must have checked the
     * URL.
     */
    Attempt send(Endpoint endpoint, Message message) {
        long startMs = clock.nowMs();
        long startNs = clock.nanoTime();
        long timestampS = startMs / 1_000;
        var post = new HttpPost(endpoint.url());
        post.addHeader("User-Agent", "Taffrail");
        post.addHeader("webhook-id", message.id());
        post.addHeader("webhook-timestamp", timestampS);
        post.addHeader(
                "webhook-signature",
                WebhookSecrets.sign(
                        WebhookSecrets.active(endpoint.secrets, startMs),
                        message.id(),
                        timestampS,
                        message.body()));
        for (RecordHeader each : message.headers()) {
            post.addHeader(each.key(), new String(Objects.requireNonNull(each.value()), UTF_8));
        }
        post.addHeader("Content-Type", message.contentType());
        endpoint.headers.forEach(post::setHeader);
        var body = new Body(message.body());
        post.setEntity(body);
        // Closing a TLS socket can block, which must not delay other timeouts.
        Future<?> timeout =
                timers.schedule(
                        () -> Thread.startVirtualThread(post::cancel),
                        TIMEOUT_MS,
                        TimeUnit.MILLISECONDS);
        Integer status = null;
        String error = null;
        String text = "";
        long retryAfterMs = 0;
        boolean isInvalid = false;
        try (ClassicHttpResponse response = execute(post, body, endpoint.isOperators)) {
            status = response.getCode();
            Header retryAfter = response.getFirstHeader("Retry-After");
            if (retryAfter != null && (status == 429 || status == 503)) {
                retryAfterMs = retryAfterMs(retryAfter.getValue(), clock.nowMs());
            }
            if (response.getEntity() != null) {
                InputStream content = response.getEntity().getContent();
                text = new String(content.readNBytes(KEPT_BYTES), UTF_8);
                if (body.isTruncated
                        || content.skip(DISCARDED_BYTES_MAX) == DISCARDED_BYTES_MAX
                        || content.read() >= 0) {
                    post.cancel();
                }
            }
        } catch (IOException | RuntimeException e) {
            // The status determines the outcome, even if the rest of the response is lost.
            error = status != null ? null : describe(e, post.isCancelled(), body.isSent);
            isInvalid =
                    e instanceof MessageConstraintException || e instanceof ClientProtocolException;
        } finally {
            timeout.cancel(false);
        }
        AttemptOutcome withoutStatus =
                !body.isSent
                        ? AttemptOutcome.UNREACHABLE
                        : isInvalid ? AttemptOutcome.FAILED : AttemptOutcome.OVERLOADED;
        return new Attempt(
                message.id(),
                message.record(),
                startMs,
                clock.nanoTime() - startNs,
                status == null ? withoutStatus : AttemptOutcome.ofStatus(status),
                status,
                error,
                text,
                retryAfterMs);
    }

    /**
     * Retries once if the endpoint has closed a kept-alive connection, which it may do at any time.
     */
    private ClassicHttpResponse execute(HttpPost post, Body body, boolean isLogged)
            throws IOException {
        var host = new HttpHost(post.getScheme(), post.getAuthority());
        var context = HttpClientContext.create();
        Header[] headers = post.getHeaders();
        try {
            return isLogged
                    ? executeLogged(host, post, context)
                    : client.executeOpen(host, post, context);
        } catch (NoHttpResponseException
                | ConnectionClosedException
                | SocketException
                | SSLException e) {
            EndpointDetails connection = context.getEndpointDetails();
            boolean wasReused = connection != null && connection.getResponseCount() > 0;
            if (!wasReused || post.isCancelled() || Thread.currentThread().isInterrupted()) {
                throw e;
            }
            // The retry alone decides whether the endpoint was reached.
            body.isSent = false;
            // The client has added headers that it would reject as duplicates.
            post.setHeaders(headers);
            post.addHeader("Connection", "close");
            return retryClient.executeOpen(host, post, null);
        }
    }

    /** Logs why a connection cannot be opened. It omits the URL's path, which may be a secret. */
    private ClassicHttpResponse executeLogged(
            HttpHost host, HttpPost post, HttpClientContext context) throws IOException {
        String peer = "the webhook endpoint at " + host;
        try {
            ClassicHttpResponse response = client.executeOpen(host, post, context);
            failures.succeeded(peer);
            return response;
        } catch (IOException e) {
            boolean wasConnected = context.getEndpointDetails() != null;
            if (!wasConnected && !Thread.currentThread().isInterrupted()) {
                failures.failed(peer, e);
            }
            throw e;
        }
    }

    /** Seconds or an HTTP date; 0 for anything else. */
    static long retryAfterMs(String value, long nowMs) {
        if (value.matches("\\d{1,12}")) {
            return Long.parseLong(value) * 1_000;
        }
        Instant date = DateUtils.parseStandardDate(value);
        return date == null ? 0 : Math.max(0, date.toEpochMilli() - nowMs);
    }

    private static String describe(Exception failure, boolean isTimedOut, boolean isSent) {
        if (isTimedOut) {
            return "the endpoint did not respond within " + TIMEOUT_MS + " ms";
        }
        if (failure instanceof MessageConstraintException) {
            return "the response exceeds the limit of %d headers or of %d bytes per header: send fewer or shorter headers"
                    .formatted(HEADERS_MAX, HEADER_BYTES_MAX);
        }
        if (isSent) {
            return "the connection ended without a valid HTTP response";
        }
        return switch (failure) {
            case UnknownHostException e -> String.valueOf(e.getMessage());
            case SSLException e -> "the TLS handshake failed: " + e.getMessage();
            default -> "the connection failed: " + failure.getMessage();
        };
    }

    @Override
    public void close() {
        timers.shutdownNow();
        client.close(CloseMode.IMMEDIATE);
        retryClient.close(CloseMode.IMMEDIATE);
    }

    /** Tracks whether the endpoint may have seen the record. */
    private static final class Body extends HttpEntityWrapper {

        boolean isSent;
        boolean isTruncated;

        Body(byte[] bytes) {
            super(new ByteArrayEntity(bytes, null));
        }

        @Override
        public void writeTo(OutputStream out) throws IOException {
            isSent = true;
            try {
                super.writeTo(out);
            } catch (IOException e) {
                // An endpoint can reject a large body, and close the connection without reading it.
                isTruncated = true;
            }
        }
    }

    private record CheckedResolver(AllowList targets, AllowList.Resolver resolver)
            implements DnsResolver {

        @Override
        public List<InetSocketAddress> resolve(String host, int port) throws UnknownHostException {
            return targets.addresses(host, port, resolver).stream()
                    .map(address -> new InetSocketAddress(address, port))
                    .toList();
        }

        @Override
        public InetAddress[] resolve(String host) throws UnknownHostException {
            return targets.addresses(host, -1, resolver).toArray(InetAddress[]::new);
        }

        @Override
        public String resolveCanonicalHostname(String host) {
            return host;
        }
    }
}

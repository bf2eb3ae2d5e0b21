package io.taffrail.gateway.tomcat;

import java.util.stream.Stream;
import org.apache.catalina.Valve;
import org.apache.coyote.http11.AbstractHttp11Protocol;
import org.springframework.boot.tomcat.servlet.TomcatServletWebServerFactory;

/** Installs this package's protocol, valves and limits in Spring Boot's web server. */
public final class GatewayConnector {

    private static final int CONNECTIONS_WAITING_MAX = 1_024;
    private static final int KEEP_ALIVE_FOREVER = -1;
    private static final int READ_TIMEOUT_MS = 60_000;

    /**
     * How long a connection may wait for its next request. Load balancers keep idle connections for
     * a minute. If the gateway closed one earlier, a request that was just sent on it would fail.
     */
    private static final int KEEP_ALIVE_MS = 90_000;

    /**
     * How many bytes of a body are read and discarded after an early response. A client that sends
     * its whole body before reading would otherwise see a connection reset instead of the response.
     */
    private static final int DROPPED_BYTES_MAX = 1 << 30;

    /** An NDJSON upload can be idle for a long time, for example with {@code tail -f}. */
    private static final int UPLOAD_TIMEOUT_MS = 24 * 3_600_000;

    private GatewayConnector() {}

    public static void configure(TomcatServletWebServerFactory factory, int connectionsMax) {
        factory.setProtocol(GatewayHttpProtocol.class.getName());
        factory.addEngineValves(
                new HeaderLimitValve(),
                new DiscardTimeoutValve(),
                new RequestShareValve(),
                new Http2ResetValve(),
                new AbortValve());
        factory.addConnectorCustomizers(connector -> {
            // Group names may contain slashes, which are encoded in a path as %2F and %5C.
            connector.setEncodedSolidusHandling("passthrough");
            connector.setEncodedReverseSolidusHandling("passthrough");
            if (connector.getProtocolHandler() instanceof AbstractHttp11Protocol<?> http) {
                http.setMaxConnections(connectionsMax);
                http.setAcceptCount(CONNECTIONS_WAITING_MAX);
                http.setMaxKeepAliveRequests(KEEP_ALIVE_FOREVER);
                http.setMaxSwallowSize(DROPPED_BYTES_MAX);
                http.setConnectionTimeout(READ_TIMEOUT_MS);
                http.setKeepAliveTimeout(KEEP_ALIVE_MS);
                http.setDisableUploadTimeout(false);
                http.setConnectionUploadTimeout(UPLOAD_TIMEOUT_MS);
                // Lets filters in a query string use these characters unescaped.
                http.setRelaxedQueryChars("|{}[]\"<>^`\\");
            }
        });
    }

    /** Also serves HTTP on the HTTPS port. */
    public static void acceptPlaintext(TomcatServletWebServerFactory factory) {
        // First, so that the headers of a trusted proxy take precedence.
        factory.setEngineValves(
                Stream.<Valve>concat(
                                Stream.of(new PlaintextValve()), factory.getEngineValves().stream())
                        .toList());
        factory.addConnectorCustomizers(connector -> {
            if (connector.getProtocolHandler() instanceof GatewayHttpProtocol http) {
                http.acceptPlaintext();
            }
        });
    }
}
